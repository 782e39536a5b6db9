sources += files(
  'acknowledgement.cpp',
  'acquisition.cpp',
  'consistency.cpp',
  'partition_story.cpp',
  'share_partition.cpp',
  'share_sessions.cpp',
)
