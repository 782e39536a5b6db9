sources += files('reassignment_plan.cpp', 'scaling.cpp', 'scaling_report.cpp', 'scaling_steps.cpp')
