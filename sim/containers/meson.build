sources += files('packed_blobs.cpp', 'packing.cpp', 'shelf.cpp')
