sources += files(
  'committed_offsets.cpp',
  'group_accounts.cpp',
  'group_coordinators.cpp',
  'group_offsets.cpp',
  'group_progress.cpp',
  'groups.cpp',
  'processed_records.cpp',
  'record_set.cpp',
  'resets.cpp',
  'seeks.cpp',
)
