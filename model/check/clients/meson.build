sources += files(
  'client_history.cpp',
  'key_order.cpp',
  'polls.cpp',
  'quotas.cpp',
  'run_history.cpp',
  'send_order.cpp',
  'sequences.cpp',
)
