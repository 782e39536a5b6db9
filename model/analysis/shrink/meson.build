sources += files(
  'ddmin.cpp',
  'less_luck.cpp',
  'simpler_cluster.cpp',
  'simpler_few.cpp',
  'simpler_steps.cpp',
  'simpler_words.cpp',
  'situation.cpp',
  'written_out.cpp',
)
