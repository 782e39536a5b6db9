sources += files('move_checks.cpp')
