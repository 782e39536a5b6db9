sources += files('persister.cpp')
