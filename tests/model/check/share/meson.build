test_sources += files('share_leader_view_test.cpp', 'share_outside_view_test.cpp')
