sources += files(
  'balance.cpp',
  'balance_part.cpp',
  'consumer_balance.cpp',
  'finding.cpp',
  'finding_list.cpp',
  'producer_balance.cpp',
)
