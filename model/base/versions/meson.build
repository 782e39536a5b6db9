sources += files('metadata_version.cpp', 'missing_features.cpp', 'version.cpp')
