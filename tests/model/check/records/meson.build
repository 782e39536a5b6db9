test_sources += files('removal_marker_test.cpp')
