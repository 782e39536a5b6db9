sources += files(
  'command_line.cpp',
  'done_elsewhere.cpp',
  'options.cpp',
  'program_options.cpp',
  'report_files.cpp',
)
