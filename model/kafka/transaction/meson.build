sources += files(
  'add_partitions_calls.cpp',
  'transaction_coordinator.cpp',
  'transaction_log.cpp',
  'transaction_markers.cpp',
  'transaction_metadata.cpp',
  'transaction_requests.cpp',
  'transaction_rules.cpp',
)
