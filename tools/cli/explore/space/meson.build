sources += files(
  'baseline.cpp',
  'branches.cpp',
  'classes.cpp',
  'faults.cpp',
  'features.cpp',
  'reduction.cpp',
)
