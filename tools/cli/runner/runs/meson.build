sources += files('all_runs.cpp', 'causes.cpp', 'determinism.cpp', 'lockstep.cpp', 'one_run.cpp')
