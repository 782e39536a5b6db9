sources += files('harm.cpp', 'sample.cpp', 'schedule.cpp', 'trials.cpp')
