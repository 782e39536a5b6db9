sources += files(
  'check_conditions.cpp',
  'client_events.cpp',
  'event_table.cpp',
  'matching.cpp',
  'metric_table.cpp',
  'needs.cpp',
  'reachability.cpp',
  'server_events.cpp',
)
