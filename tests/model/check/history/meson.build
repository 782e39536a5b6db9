test_sources += files(
  'allowed_kinds_test.cpp',
  'cycles_test.cpp',
  'history_syntax_test.cpp',
  'jepsen_test.cpp',
  'line_order_test.cpp',
  'messages_test.cpp',
  'order_test.cpp',
  'progress_test.cpp',
  'random_test.cpp',
  'reader_test.cpp',
  'told.cpp',
)
