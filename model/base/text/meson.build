sources += files(
  'datetime.cpp',
  'name_pattern.cpp',
  'spelling.cpp',
  'text_template.cpp',
  'utf8.cpp',
)
