sources += files('program_instance.cpp', 'program_phases.cpp', 'program_text.cpp')
