sources += files('records.cpp', 'records_bytes.cpp', 'records_snapshot.cpp')
