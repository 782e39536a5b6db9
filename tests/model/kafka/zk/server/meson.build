test_sources += files(
  'kafka_server_bench.cpp',
  'kafka_server_test.cpp',
  'metadata_loader_test.cpp',
  'replica_assignment_test.cpp',
)
