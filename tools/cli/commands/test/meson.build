sources += files(
  'cpu_limit.cpp',
  'program_executor.cpp',
  'rerun_difference.cpp',
  'starter_scenario.cpp',
  'test.cpp',
)
