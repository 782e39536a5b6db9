sources += files(
  'check_extensions.cpp',
  'check_labels.cpp',
  'check_scaling.cpp',
  'check_setup.cpp',
  'check_sizes.cpp',
  'check_unused_fields.cpp',
  'compatibility.cpp',
)
