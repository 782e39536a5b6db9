sources += files('failures.cpp', 'plan.cpp', 'setup.cpp', 'slice.cpp')
