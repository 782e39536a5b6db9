sources += files(
  'assignor.cpp',
  'range.cpp',
  'server_assignor.cpp',
  'sticky.cpp',
  'sticky_constrained.cpp',
  'sticky_general.cpp',
  'subscriptions.cpp',
  'uniform_alike.cpp',
  'uniform_unlike.cpp',
)
