test_sources += files('tier_detector_test.cpp')
