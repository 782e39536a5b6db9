test_sources += files(
  'cycles_test.cpp',
  'jepsen_test.cpp',
  'line_order_test.cpp',
  'messages_test.cpp',
  'order_test.cpp',
  'progress_test.cpp',
  'random_test.cpp',
  'reader_test.cpp',
  'told.cpp',
)
