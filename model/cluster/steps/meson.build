sources += files(
  'admin_steps.cpp',
  'conditions.cpp',
  'occurrence.cpp',
  'operator.cpp',
  'orders.cpp',
  'restarts.cpp',
  'script.cpp',
  'selection.cpp',
  'settings.cpp',
  'watches.cpp',
)
