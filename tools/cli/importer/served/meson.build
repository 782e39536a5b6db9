sources += files('broker_source.cpp', 'listeners.cpp', 'redpanda.cpp', 'security.cpp',
  'served_import.cpp')
sources += files('jaas.cpp', 'reported_properties.cpp', 'security_settings.cpp')
