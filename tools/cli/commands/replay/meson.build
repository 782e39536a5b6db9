sources += files(
  'applied_faults.cpp',
  'debug.cpp',
  'debug_branches.cpp',
  'debug_session.cpp',
  'diff.cpp',
  'narrow_text.cpp',
  'program_change.cpp',
  'replay.cpp',
  'views.cpp',
  'walk.cpp',
)
