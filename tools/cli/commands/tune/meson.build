sources += files('bottleneck.cpp', 'tune.cpp', 'tuning.cpp')
