main_source = files('main.cpp')
# Compiled for each of the two programs.
program_sources = files('entry_points.cpp', 'verbs.cpp')
sources += files('app.cpp', 'completions.cpp', 'done_elsewhere.cpp', 'help.cpp')
