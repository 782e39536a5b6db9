sources += files(
  'directory_steps.cpp',
  'network_faults.cpp',
  'real_drivers.cpp',
  'real_processes.cpp',
  'stage.cpp',
)
