sources += files('execute_run.cpp', 'sweep_planner.cpp')
