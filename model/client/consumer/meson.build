sources += files(
  'assigned_partition.cpp',
  'fetch_collector.cpp',
  'fetch_request_manager.cpp',
  'polled_work.cpp',
  'positions.cpp',
  'read_replicas.cpp',
  'reader.cpp',
  'reader_calls.cpp',
  'reader_group.cpp',
)
