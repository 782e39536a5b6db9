sources += files('data.cpp', 'files.cpp', 'sentences.cpp', 'text.cpp')
