sources += files('chance.cpp', 'distribution.cpp', 'distribution_text.cpp')
