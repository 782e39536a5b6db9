sources += files(
  'check_command.cpp',
  'guarded_process.cpp',
  'guardian.cpp',
  'input_budget.cpp',
  'launch_builder.cpp',
  'program_cluster.cpp',
  'program_log.cpp',
  'real_time_driver.cpp',
  'virtual_time_driver.cpp',
)
