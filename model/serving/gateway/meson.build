sources += files('client_observer.cpp', 'gateway.cpp', 'request_intake.cpp')
