sources += files('digest.cpp', 'note.cpp', 'one_line.cpp', 'story.cpp')
