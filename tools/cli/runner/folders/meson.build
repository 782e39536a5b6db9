sources += files('data_storage.cpp', 'folder.cpp', 'folder_mark.cpp')
