sources += files(
  'memory_backend.cpp',
  'plugin_backend.cpp',
  'posix_backend.cpp',
  'posix_directory.cpp',
  'posix_journal.cpp',
  'posix_verify.cpp',
  'posix_window.cpp',
)
