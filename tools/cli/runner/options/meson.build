sources += files('options.cpp', 'program_options.cpp', 'report_files.cpp')
