test_sources += files('share_detector_test.cpp')
