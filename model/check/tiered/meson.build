sources += files(
  'final_checks.cpp',
  'log_start_checks.cpp',
  'partition_tiers.cpp',
  'read_checks.cpp',
  'replica_checks.cpp',
  'replica_view.cpp',
  'tier_checker.cpp',
)
