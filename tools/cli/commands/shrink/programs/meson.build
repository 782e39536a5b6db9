sources += files(
  'fault_schedule.cpp',
  'fault_search.cpp',
  'program_trials.cpp',
  'shrink_programs.cpp',
)
