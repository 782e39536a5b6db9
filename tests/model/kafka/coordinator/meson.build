test_sources += files(
  'any_assignment_test.cpp',
  'assignors_test.cpp',
  'consumer_group_classic_test.cpp',
  'consumer_group_reconciliation_test.cpp',
  'consumer_group_test.cpp',
  'coordinator_runtime_test.cpp',
  'group_coordinator_test.cpp',
  'group_releases_test.cpp',
  'server_assignors_test.cpp',
  'transaction_coordinator_test.cpp',
  'transaction_state_test.cpp',
)
