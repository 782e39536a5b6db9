test_sources += files(
  'controller_switches_test.cpp',
  'controller_test.cpp',
  'controller_world.cpp',
  'partition_control_test.cpp',
  'zk_data_test.cpp',
)
