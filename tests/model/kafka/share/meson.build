test_sources += files(
  'share_checker_test.cpp',
  'share_coordinator_test.cpp',
  'share_groups_test.cpp',
  'share_partition_test.cpp',
)
