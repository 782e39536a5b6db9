sources += files(
  'coordination.cpp',
  'dead_letter_batch.cpp',
  'dead_letter_writer.cpp',
  'delayed_share_fetch.cpp',
  'share_partition_manager.cpp',
  'share_requests.cpp',
  'share_service.cpp',
)
