sources += files(
  'check_follow_up.cpp',
  'check_properties.cpp',
  'condition_parts.cpp',
)
