test_sources += files('image_comparison_test.cpp')
