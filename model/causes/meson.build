sources += files(
  'acceptance.cpp',
  'attribution.cpp',
  'client_incidents.cpp',
  'deletion_incidents.cpp',
  'detection.cpp',
  'divergence_incidents.cpp',
  'group_incidents.cpp',
  'log_end_incidents.cpp',
  'log_incidents.cpp',
  'loss_causes.cpp',
  'server_state_incidents.cpp',
  'setting_incidents.cpp',
  'stale_coordinator.cpp',
  'suspects.cpp',
)
subdir('share')
subdir('tiered')
