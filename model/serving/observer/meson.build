sources += files(
  'commit_checker.cpp',
  'coverage.cpp',
  'fetched_records.cpp',
  'findings.cpp',
  'known_partitions.cpp',
  'logical_clients.cpp',
  'offsets_topic.cpp',
  'ownership_checker.cpp',
  'produce_observer.cpp',
  'resend_detector.cpp',
  'transaction_observer.cpp',
)
