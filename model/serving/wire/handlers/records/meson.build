sources += files(
  'describe_replicas.cpp',
  'fetch.cpp',
  'fetch_translation.cpp',
  'local_replica.cpp',
  'log_offsets.cpp',
  'produce.cpp',
  'share_fetch.cpp',
)
