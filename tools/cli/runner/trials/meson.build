sources += files('comparison.cpp', 'grid.cpp', 'interval.cpp')
