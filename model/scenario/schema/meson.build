sources += files(
  'schema_changes.cpp',
  'schema_config.cpp',
)
