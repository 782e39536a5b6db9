sources += files('outage.cpp', 'outage_cause.cpp', 'write_path.cpp', 'write_stalls.cpp')
