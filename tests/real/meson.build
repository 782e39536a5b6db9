if not with_real
  subdir_done()
endif

test_sources = []
test_sources += files(
  'child_process_test.cpp',
  'child_test.cpp',
  'client_commands_test.cpp',
  'client_facts_test.cpp',
  'clients_test.cpp',
  'cluster_folder_test.cpp',
  'compared_findings_test.cpp',
  'damaged_run_test.cpp',
  'free_port_test.cpp',
  'growing_log_test.cpp',
  'isolation_test.cpp',
  'journal_test.cpp',
  'kafka_locator_test.cpp',
  'log_comparison_test.cpp',
  'loopback.cpp',
  'network_faults_test.cpp',
  'relay_caller_test.cpp',
  'relay_lane_test.cpp',
  'relays_test.cpp',
  'resource_estimate_test.cpp',
  'server_files_test.cpp',
  'servers_test.cpp',
  'side_by_side_test.cpp',
  'stage_test.cpp',
  'stored_run.cpp',
  'tier_checker_test.cpp',
  'unsupported_test.cpp',
  'zookeeper_test.cpp',
)
real_tests = executable('real_tests', test_sources, real_support,
  link_with: test_main,
  cpp_args: jumbo_args,
  override_options: test_options + ['unity=on', 'unity_size=12'],
  dependencies: [program_deps['odradek'], doctest_dep],
)
test('real', real_tests, args: '--test-suite-exclude=java', suite: 'real', kwargs: test_defaults)
# With ODRADEK_KAFKA=4.4.0, or with a folder that has Kafka in it.
test('real/servers', real_tests, args: '--test-suite=java', suite: 'java', kwargs: test_defaults)
