# The world. Knows time, chance, wires and disks; has never heard of Kafka.
fmt_dep = dependency('fmt', fallback: ['fmt', 'fmt_dep'])
dl_dep = dependency('dl', required: false)  # Backends of others are loaded while it runs.

sim_sources = files(
  'containers/packed_blobs.cpp',
  'containers/packing.cpp',
  'containers/shelf.cpp',
  'disk/cached_file.cpp',
  'disk/damage.cpp',
  'disk/disk.cpp',
  'disk/disk_devices.cpp',
  'disk/disk_faults.cpp',
  'disk/disk_paths.cpp',
  'disk/disk_power_loss.cpp',
  'disk/extent.cpp',
  'disk/page_cache.cpp',
  'disk/path_index.cpp',
  'engine/agenda.cpp',
  'engine/budget.cpp',
  'engine/clock.cpp',
  'engine/engine_failure.cpp',
  'engine/node.cpp',
  'engine/queue.cpp',
  'engine/timeline.cpp',
  'ensure.cpp',
  'network/admission.cpp',
  'network/card.cpp',
  'network/limits.cpp',
  'network/link.cpp',
  'network/network.cpp',
  'network/parked.cpp',
  'network/retransmission.cpp',
  'network/tcp.cpp',
  'network/topology.cpp',
  'random/chance.cpp',
  'random/distribution.cpp',
  'random/distribution_text.cpp',
  'storage/memory_backend.cpp',
  'storage/plugin_backend.cpp',
  'storage/posix_backend.cpp',
  'storage/posix_directory.cpp',
  'storage/posix_journal.cpp',
  'storage/posix_verify.cpp',
  'storage/posix_window.cpp',
  'time.cpp',
  'trace/digest.cpp',
  'trace/note.cpp',
  'trace/one_line.cpp',
  'trace/story.cpp',
)

sim_lib = static_library('sim', sim_sources,
  include_directories: include_directories('..'),
  implicit_include_directories: false,  # The system's <time.h> is not ours.
  dependencies: [fmt_dep, dl_dep],
  cpp_args: jumbo_args + profile_args,
  override_options: ['optimization=' + (optimization == '3' ? '2' : optimization)] +
    (jumbo ? ['unity=on', 'unity_size=1000'] : library_options),
)
sim_dep = declare_dependency(
  link_with: sim_lib,
  include_directories: include_directories('..'),
  dependencies: [fmt_dep, dl_dep],
)

if not as_library
  subdir('backends')
endif
