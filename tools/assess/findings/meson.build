sources += files('finding_folder.cpp', 'recurrence.cpp', 'result_output.cpp',
  'scenario_edits.cpp')
