sources += files('gateway.cpp', 'request_intake.cpp', 'security_monitor.cpp')
