sources += files(
  'clients.cpp',
  'faults.cpp',
  'processes.cpp',
  'server_supervisor.cpp',
  'steps.cpp',
  'strimzi_roller.cpp',
  'upgrades.cpp',
)
