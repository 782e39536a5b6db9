sources += files('explore.cpp')
