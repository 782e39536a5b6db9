sources += files('isr_laws.cpp', 'ledger.cpp', 'replication.cpp', 'sessions.cpp')
