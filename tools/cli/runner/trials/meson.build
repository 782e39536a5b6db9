sources += files('grid.cpp', 'read_for_trial.cpp')
