sources += files(
  'env_files.cpp',
  'env_reader.cpp',
  'formats.cpp',
  'implicit_files.cpp',
  'input_error.cpp',
  'input_file.cpp',
  'pattern.cpp',
  'properties.cpp',
  'quantity.cpp',
  'read_inputs.cpp',
  'secrets.cpp',
  'variables.cpp',
)
