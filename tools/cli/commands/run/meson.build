sources += files('reckoning.cpp', 'run.cpp', 'storage.cpp')
