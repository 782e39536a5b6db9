sources += files(
  'account.cpp',
  'account_end.cpp',
  'checker.cpp',
  'checker_end.cpp',
  'leader_checker.cpp',
  'log_history.cpp',
  'members.cpp',
  'state_checker.cpp',
)
