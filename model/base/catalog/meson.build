sources += files('cause_names.cpp', 'laws.cpp', 'vocabulary.cpp')
