sources += files(
  'cell.cpp',
  'cell_plan.cpp',
  'input_rounds.cpp',
  'operation_faults.cpp',
  'operation_names.cpp',
  'service_requests.cpp',
  'sql_session.cpp',
  'success_counts.cpp',
  'tester.cpp',
  'tester_audit.cpp',
  'work_audit.cpp',
)
