if as_library
  subdir_done()
endif
subdir('application')
subdir('gateway')
subdir('observer')
subdir('programs')
subdir('restore')
subdir('streams')
subdir('wire')
