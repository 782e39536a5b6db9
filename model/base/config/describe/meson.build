sources += files('descriptions.cpp', 'java_double.cpp')
