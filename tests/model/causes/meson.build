test_sources += files(
  'attribution_test.cpp',
  'client_incidents_test.cpp',
  'deletion_incidents_test.cpp',
  'detection_test.cpp',
  'divergence_incidents_test.cpp',
  'group_incidents_test.cpp',
  'hit_log_test.cpp',
  'log_end_incidents_test.cpp',
  'log_incidents_test.cpp',
  'replay.cpp',
  'server_state_incidents_test.cpp',
  'setting_incidents_test.cpp',
  'setting_search_test.cpp',
  'stale_coordinator_test.cpp',
)
subdir('share')
subdir('tiered')
