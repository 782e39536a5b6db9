sources += files(
  'cause_table.cpp',
  'client_causes.cpp',
  'replication_causes.cpp',
  'setting_causes.cpp',
  'share_causes.cpp',
  'tiered_causes.cpp',
)
