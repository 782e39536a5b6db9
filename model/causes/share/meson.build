sources += files('consumer_patterns.cpp', 'detector.cpp')
