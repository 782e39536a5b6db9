sources += files(
  'disk_tables.cpp',
  'tier_metrics.cpp',
  'tier_monitor.cpp',
  'tier_results.cpp',
  'tier_statistics.cpp',
)
