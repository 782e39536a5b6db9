sources += files('cpu_limit.cpp', 'program_executor.cpp', 'test.cpp')
