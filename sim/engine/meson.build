sources += files(
  'agenda.cpp',
  'budget.cpp',
  'clock.cpp',
  'engine_failure.cpp',
  'node.cpp',
  'queue.cpp',
  'timeline.cpp',
)
