sources += files(
  'access_log.cpp',
  'acl.cpp',
  'authentication_checker.cpp',
  'authorizer.cpp',
  'sasl_session.cpp',
  'security_state.cpp',
)
