sources += files('move_service.cpp', 'move_threads.cpp')
