sources += files('any.cpp')
