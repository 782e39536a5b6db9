sources += files(
  'fates.cpp',
  'fencing.cpp',
  'open_transactions.cpp',
  'transactions.cpp',
  'transformations.cpp',
)
