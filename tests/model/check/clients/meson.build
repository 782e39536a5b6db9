test_sources += files('final_read_test.cpp')
