sources += files(
  'call.cpp',
  'call_table.cpp',
  'exec.cpp',
  'files.cpp',
  'futex.cpp',
  'paths.cpp',
  'poll.cpp',
  'processes.cpp',
  'signals.cpp',
  'sockets.cpp',
  'system.cpp',
  'time.cpp',
)
