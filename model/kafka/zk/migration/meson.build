sources += files(
  'kraft_migration_driver.cpp',
  'metadata_copy.cpp',
  'migration_propagator.cpp',
  'migration_zk_client.cpp',
  'migration_zk_writer.cpp',
)
