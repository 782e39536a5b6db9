main_source = files('main.cpp')
# Compiled for each of the two programs.
program_sources = files('entry_points.cpp', 'verbs.cpp')
sources += files('completions.cpp', 'help.cpp', 'option_groups.cpp')
