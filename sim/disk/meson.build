sources += files(
  'cached_file.cpp',
  'damage.cpp',
  'disk.cpp',
  'disk_devices.cpp',
  'disk_faults.cpp',
  'disk_paths.cpp',
  'disk_power_loss.cpp',
  'extent.cpp',
  'page_cache.cpp',
  'path_index.cpp',
)
