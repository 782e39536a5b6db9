sources += files(
  'assumptions.cpp',
  'json_text.cpp',
  'leave_out.cpp',
  'other_format.cpp',
  'passwords.cpp',
  'types.cpp',
  'values.cpp',
  'variants.cpp',
)
