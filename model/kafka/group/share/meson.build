sources += files(
  'admin_requests.cpp',
  'membership.cpp',
  'share_group.cpp',
  'share_group_records.cpp',
  'simple_assignor.cpp',
  'state_operations.cpp',
)
