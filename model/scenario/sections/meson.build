sources += files(
  'stored_data.cpp',
)
