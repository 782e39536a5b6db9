test_sources += files(
  'client_batch_test.cpp',
  'codec_test.cpp',
  'id_location_test.cpp',
  'service_requests_test.cpp',
)
