sources += files(
  'live_server.cpp',
  'other_clusters.cpp',
  'serve.cpp',
  'serve_settings.cpp',
  'served_addresses.cpp',
  'served_scenario.cpp',
  'served_tls.cpp',
  'wrapped_suite.cpp',
)
