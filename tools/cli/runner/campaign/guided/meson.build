sources += files('finding_files.cpp', 'search_totals.cpp')
