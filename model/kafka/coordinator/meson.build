sources += files('coordinator.cpp', 'coordinator_record.cpp', 'coordinator_runtime.cpp')
