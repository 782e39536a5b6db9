test_sources += files(
  'cleaned_transactions_test.cpp',
  'leader_epoch_cache_test.cpp',
  'log_cleaner_test.cpp',
  'log_rules_test.cpp',
  'log_segments_test.cpp',
  'log_test.cpp',
  'producer_state_test.cpp',
  'replica_cleaner_test.cpp',
)
