test_sources += files('final_replicas_test.cpp')
