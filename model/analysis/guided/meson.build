sources += files(
  'admission.cpp',
  'branch.cpp',
  'coverage.cpp',
  'data_loss_limit.cpp',
  'landmarks.cpp',
  'moves.cpp',
  'plan.cpp',
  'search.cpp',
  'sequences.cpp',
  'targets.cpp',
  'timeouts.cpp',
)
