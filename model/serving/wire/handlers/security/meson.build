sources += files(
  'acls.cpp',
  'error_responses.cpp',
  'request_access.cpp',
  'sasl.cpp',
  'scram_credentials.cpp',
)
