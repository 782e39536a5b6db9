sources += files('disk_mirror.cpp', 'served_data.cpp', 'state_file.cpp')
