sources += files(
  'broker_source.cpp',
  'compose_definitions.cpp',
  'compose_override.cpp',
  'environment_definition.cpp',
  'listeners.cpp',
  'redpanda.cpp',
  'script_acls.cpp',
  'security.cpp',
  'served_import.cpp',
  'unused_input.cpp',
)
sources += files('jaas.cpp', 'reported_properties.cpp', 'security_settings.cpp')
