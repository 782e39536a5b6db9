sources += files('report.cpp', 'shrink.cpp', 'shrinking.cpp', 'words.cpp')
subdir('programs')
