sources += files('tier_causes.cpp', 'tier_detector.cpp')
