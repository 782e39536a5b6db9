sources += files(
  'ensemble.cpp',
  'metadata.cpp',
  'migration.cpp',
  'quorum.cpp',
  'registrations.cpp',
  'zookeeper.cpp',
)
