sources += files('cpu_limit.cpp', 'program_executor.cpp', 'scenario_lock.cpp', 'test.cpp')
