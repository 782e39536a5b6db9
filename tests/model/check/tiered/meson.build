test_sources += files('tier_invariants_test.cpp')
