test_sources += files('move_checks_test.cpp')
