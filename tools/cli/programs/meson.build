sources += files('program_choice.cpp', 'program_run.cpp')
subdir('run')
subdir('services')
