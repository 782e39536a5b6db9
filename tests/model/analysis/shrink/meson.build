test_sources += files('ddmin_test.cpp', 'simpler_test.cpp', 'written_out_test.cpp')
