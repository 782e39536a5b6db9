sources += files('marks.cpp', 'origins.cpp', 'reasons.cpp')
sources += files('data.cpp', 'files.cpp', 'headroom_text.cpp', 'sentences.cpp', 'text.cpp')
sources += files('comparison.cpp', 'confirmation.cpp', 'real_scenario.cpp', 'symptom_text.cpp')
