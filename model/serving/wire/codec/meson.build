sources += files('codec.cpp', 'frame.cpp')
