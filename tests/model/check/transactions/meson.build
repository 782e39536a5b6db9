test_sources += files('final_logs_test.cpp', 'open_transactions_test.cpp')
