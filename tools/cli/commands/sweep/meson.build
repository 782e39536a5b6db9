sources += files('merge.cpp', 'search_executor.cpp', 'sweep.cpp')
