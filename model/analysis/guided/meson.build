sources += files(
  'admission.cpp',
  'branch.cpp',
  'coverage.cpp',
  'data_loss_limit.cpp',
  'baseline_events.cpp',
  'moves.cpp',
  'plan.cpp',
  'search.cpp',
  'sequences.cpp',
  'targets.cpp',
  'timeouts.cpp',
)
