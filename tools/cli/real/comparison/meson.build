sources += files(
  'compared_metrics.cpp',
  'real_json.cpp',
  'side_by_side.cpp',
)
