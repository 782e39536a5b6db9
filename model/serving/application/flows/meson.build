sources += files(
  'failure_rate.cpp',
  'flow_checker.cpp',
  'flow_check_context.cpp',
  'id_location.cpp',
  'input_history.cpp',
  'item_stream.cpp',
  'line_pattern.cpp',
  'missing_outputs.cpp',
  'partition_history.cpp',
  'program_activity.cpp',
  'unexpected_outputs.cpp',
)
