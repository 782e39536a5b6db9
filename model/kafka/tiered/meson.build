sources += files('metadata_cache.cpp', 'metadata_record.cpp', 'remote_log.cpp', 'remote_store.cpp')
