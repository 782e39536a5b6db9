sources += files(
  'admission.cpp',
  'archive.cpp',
  'branch.cpp',
  'coverage.cpp',
  'data_loss_limit.cpp',
  'moves.cpp',
  'plan.cpp',
  'search.cpp',
  'targets.cpp',
)
