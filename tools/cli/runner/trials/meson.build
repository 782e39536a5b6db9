sources += files('grid.cpp', 'interval.cpp', 'read_for_trial.cpp')
