sources += files('move_words.cpp')
