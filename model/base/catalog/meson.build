sources += files('cause_names.cpp', 'vocabulary.cpp')
