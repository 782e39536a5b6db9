sources += files(
  'chaos.cpp',
  'chaos_budget.cpp',
  'client_message_filter.cpp',
  'fault_periods.cpp',
  'faults.cpp',
  'host_faults.cpp',
  'link_faults.cpp',
  'request_faults.cpp',
)
