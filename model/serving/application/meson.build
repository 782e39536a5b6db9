subdir('flows')
subdir('progress')
sources += files('client_observer.cpp')
