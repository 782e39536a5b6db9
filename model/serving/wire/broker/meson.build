sources += files('call.cpp', 'forwarder.cpp', 'listener.cpp')
