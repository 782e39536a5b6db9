sources += files('new.cpp')
