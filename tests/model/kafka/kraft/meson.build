test_sources += files(
  'quorum_simulation_test.cpp',
  'quorum_switches_test.cpp',
  'quorum_voters_test.cpp',
  'quorum_words_test.cpp',
  'quorum_world.cpp',
  'raft_rules_test.cpp',
  'snapshot_schedule_test.cpp',
)
