sources += files('remote_log.cpp')
