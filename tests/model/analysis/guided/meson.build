test_sources += files('search_test.cpp')
