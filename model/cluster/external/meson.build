sources += files('cluster_inputs.cpp')
