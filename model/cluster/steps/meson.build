sources += files(
  'admin_steps.cpp',
  'conditions.cpp',
  'derived_events.cpp',
  'obligations.cpp',
  'operator.cpp',
  'orders.cpp',
  'property_monitor.cpp',
  'restarts.cpp',
  'script.cpp',
  'selection.cpp',
  'settings.cpp',
  'watches.cpp',
)
