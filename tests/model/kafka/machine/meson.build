test_sources += files(
  'bounded_waits_test.cpp',
  'broker_costs_test.cpp',
  'broker_machine_test.cpp',
  'collector_test.cpp',
  'dynamic_config_test.cpp',
  'fetch_machine_test.cpp',
  'heap_test.cpp',
  'machine_test.cpp',
)
