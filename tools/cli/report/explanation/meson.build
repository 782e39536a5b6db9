sources += files(
  'breach.cpp',
  'course.cpp',
  'decisive_times.cpp',
  'flaw.cpp',
  'json.cpp',
  'program_trace.cpp',
  'question.cpp',
  'text.cpp',
)
