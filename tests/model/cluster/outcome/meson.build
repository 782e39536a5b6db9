test_sources += files('accounts_test.cpp')
