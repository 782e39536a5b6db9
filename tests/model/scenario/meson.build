test_sources += files(
  'bad_test.cpp',
  'concise_test.cpp',
  'json_test.cpp',
  'reader_test.cpp',
  'selector_test.cpp',
  'units_test.cpp',
)
