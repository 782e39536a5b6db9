sources += files(
  'csv_line.cpp',
  'error_text.cpp',
  'json_text.cpp',
  'markdown.cpp',
  'paragraph.cpp',
  'phase_progress.cpp',
  'plain_text.cpp',
  'screen.cpp',
  'table.cpp',
  'terminal.cpp',
  'typed_line.cpp',
  'values.cpp',
)
