sources += files('check.cpp', 'json.cpp', 'text.cpp')
