sources += files('explore.cpp')
subdir('output')
subdir('search')
subdir('space')
