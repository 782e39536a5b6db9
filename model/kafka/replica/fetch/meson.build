sources += files(
  'fetch_manager.cpp',
  'fetch_manager_sessions.cpp',
  'fetch_purgatory.cpp',
  'fetch_sessions.cpp',
  'fetcher_table.cpp',
  'replica_fetcher.cpp',
  'replica_fetcher_epochs.cpp',
  'replica_selector.cpp',
)
