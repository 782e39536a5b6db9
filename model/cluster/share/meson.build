sources += files('group_monitor.cpp', 'report.cpp', 'simulated_monitor.cpp')
