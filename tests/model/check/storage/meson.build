test_sources += files('removal_limits_test.cpp')
