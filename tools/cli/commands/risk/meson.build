sources += files(
  'answer.cpp',
  'doubts.cpp',
  'fault_summary.cpp',
  'interval.cpp',
  'risk.cpp',
  'ties.cpp',
)
