sources += files('names.cpp', 'owners.cpp')
