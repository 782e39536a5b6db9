sources += files('bottleneck.cpp', 'data.cpp', 'row.cpp', 'text.cpp', 'tune.cpp')
