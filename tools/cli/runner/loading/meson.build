sources += files(
  'chosen_variants.cpp',
  'exhibits.cpp',
  'gallery.cpp',
  'java_properties.cpp',
  'load.cpp',
  'more_steps.cpp',
  'named_run.cpp',
  'print_diagnostics.cpp',
)
