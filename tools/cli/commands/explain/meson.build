sources += files('explain.cpp', 'likely_turn.cpp')
