sources += files('database_files.cpp', 'databases.cpp', 'service_setup.cpp')
