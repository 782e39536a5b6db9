sources += files('coordinator.cpp')
