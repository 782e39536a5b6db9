sources += files(
  'consumption.cpp',
  'drain_monitor.cpp',
  'group_backlog.cpp',
  'progress_checker.cpp',
  'readable_records.cpp',
  'skipped_records.cpp',
  'storm_checker.cpp',
  'usage_notices.cpp',
)
