made_batches = files('made_batches.cpp')
write_batches_sources = made_batches + files('write_batches.cpp')
test_sources += made_batches
test_sources += files(
  'batch_test.cpp',
  'compression_test.cpp',
  'coordinator_messages_test.cpp',
  'index_test.cpp',
  'metadata_bytes_test.cpp',
  'packing_test.cpp',
)
