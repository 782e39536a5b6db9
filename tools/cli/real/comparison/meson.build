sources += files(
  'compared_metrics.cpp',
  'controller_gaps.cpp',
  'migration_history.cpp',
  'real_json.cpp',
  'run_metrics.cpp',
  'seed_range.cpp',
  'side_by_side.cpp',
  'without_leader.cpp',
)
