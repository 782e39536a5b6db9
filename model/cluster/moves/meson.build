sources += files('directory_monitor.cpp', 'directory_results.cpp', 'move_plan.cpp')
