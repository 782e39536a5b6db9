sources += files(
  'batch_words.cpp',
  'judges.cpp',
  'offset_ranges.cpp',
  'outcome_digest.cpp',
  'verdicts.cpp',
)
subdir('clients')
subdir('groups')
subdir('history')
subdir('metadata')
subdir('moves')
subdir('records')
subdir('replication')
subdir('share')
subdir('storage')
subdir('tiered')
subdir('transactions')
