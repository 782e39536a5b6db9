sources += files('assessment.cpp', 'remedies.cpp', 'round.cpp')
