test_sources += files(
  'config_facts_test.cpp',
  'config_test.cpp',
  'datetime_test.cpp',
  'metadata_version_test.cpp',
  'murmur2_test.cpp',
  'name_pattern_test.cpp',
  'network_client_test.cpp',
  'owners_test.cpp',
  'reconfiguration_test.cpp',
  'record_test.cpp',
  'requests_test.cpp',
  'spelling_test.cpp',
  'switches_test.cpp',
  'text_template_test.cpp',
  'utf8_test.cpp',
)
subdir('record_bytes')
