sources += files('api_versions.cpp', 'metadata.cpp')
