sources += files('finding_files.cpp', 'search_details.cpp', 'search_totals.cpp')
