if with_virtual_time
  test('supervisor',
    executable('supervisor_tests', 'supervisor_test.cpp',
      cpp_args: '-DSUPERVISOR_TESTS="@0@"'.format(meson.current_source_dir()),
      link_whole: test_main,
      dependencies: [program_deps['odradek'], doctest_dep],
      override_options: test_options,
    ),
    suite: 'programs', timeout: 300)
endif
