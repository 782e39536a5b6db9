test_sources += files(
  'causal_graph_test.cpp',
  'chronicle_test.cpp',
  'provenance_test.cpp',
  'repeated_work_test.cpp',
  'saying_test.cpp',
)
