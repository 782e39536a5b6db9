sources += files('nodes.cpp', 'replicas.cpp')
