sources += files('laws.cpp', 'vocabulary.cpp')
subdir('causes')
