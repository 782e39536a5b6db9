sources += files('finding_folder.cpp', 'result_output.cpp', 'scenario_edits.cpp')
