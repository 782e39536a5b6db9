sources += files('any.cpp')
subdir('zk')
