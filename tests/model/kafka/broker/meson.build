test_sources += files(
  'broker_lifecycle_test.cpp',
  'broker_test.cpp',
  'broker_words_test.cpp',
  'directory_assignments_test.cpp',
  'server_test.cpp',
)
