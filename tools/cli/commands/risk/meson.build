sources += files(
  'answer.cpp',
  'doubts.cpp',
  'fault_summary.cpp',
  'risk.cpp',
  'ties.cpp',
)
