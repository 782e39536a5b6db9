test('library',
  executable('library_tests', 'library_test.cpp',
    link_whole: test_main,
    dependencies: [odradek_dep, doctest_dep],
    override_options: test_options,
  ),
  suite: 'library', kwargs: test_defaults)
