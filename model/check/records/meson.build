sources += files('account.cpp', 'partition_account.cpp', 'removal_marker.cpp', 'sent_batches.cpp')
