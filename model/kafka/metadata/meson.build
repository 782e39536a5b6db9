sources += files(
  'delta.cpp',
  'delta_between.cpp',
  'image.cpp',
  'image_fold.cpp',
  'image_records.cpp',
  'image_snapshot.cpp',
  'image_update.cpp',
  'partition_set.cpp',
  'registration.cpp',
  'supported_features.cpp',
  'topic_table.cpp',
  'zk_data.cpp',
)
