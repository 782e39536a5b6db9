sources += files(
  'all_runs.cpp',
  'arguments.cpp',
  'campaign_runner.cpp',
  'bounded_metrics.cpp',
  'cause_search.cpp',
  'causes.cpp',
  'determinism.cpp',
  'lockstep.cpp',
  'one_run.cpp',
)
