sources += files('zab.cpp', 'zookeeper.cpp')
