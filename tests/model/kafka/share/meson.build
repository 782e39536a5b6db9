test_sources += files('share_checker_test.cpp', 'share_partition_test.cpp')
