test_sources += files(
  'chaos_test.cpp',
  'disk_test.cpp',
  'ensemble_test.cpp',
  'ensemble_world.cpp',
  'story_test.cpp',
  'znodes_test.cpp',
)
