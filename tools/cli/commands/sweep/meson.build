sources += files('merge.cpp', 'search_executor.cpp', 'sweep.cpp')
if with_real
  sources += files('real_sweep.cpp')
endif
