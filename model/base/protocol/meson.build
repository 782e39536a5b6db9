sources += files(
  'assignor_name.cpp',
  'client_quota_entity.cpp',
  'directory_id.cpp',
  'errors.cpp',
  'murmur2.cpp',
)
