sources += files('call_filter.cpp', 'cpu_claim.cpp', 'spawn.cpp', 'tracee.cpp', 'watchdog.cpp')
