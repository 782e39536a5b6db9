test_sources += files('group_accounts_test.cpp', 'group_coordinators_test.cpp')
