sources += files(
  'classic_membership.cpp',
  'consumer_heartbeat.cpp',
  'consumer_protocol.cpp',
  'find_coordinator.cpp',
  'group_admin.cpp',
  'group_call.cpp',
  'offset_fetch.cpp',
  'offset_writes.cpp',
  'share_membership.cpp',
  'share_offsets.cpp',
)
