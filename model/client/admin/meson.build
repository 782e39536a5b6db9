sources += files('admin.cpp', 'admin_brokers.cpp', 'admin_groups.cpp', 'group_reset.cpp')
