sources += files('operations.cpp', 'text_table.cpp', 'writer.cpp')
