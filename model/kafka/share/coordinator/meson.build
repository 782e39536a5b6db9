sources += files('share_coordinator.cpp', 'state_records.cpp', 'state_rules.cpp', 'state_store.cpp')
