sources += files(
  'calls.cpp', 'stored_data.cpp',
)
