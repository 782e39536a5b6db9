# The world. Knows time, chance, wires and disks; has never heard of Kafka.
fmt_dep = dependency('fmt', fallback: ['fmt', 'fmt_dep'])
dl_dep = dependency('dl', required: false)  # Backends of others are loaded while it runs.

sim_sources = files(
  'admission.cpp',
  'agenda.cpp',
  'budget.cpp',
  'cached_file.cpp',
  'card.cpp',
  'chance.cpp',
  'clock.cpp',
  'damage.cpp',
  'digest.cpp',
  'disk.cpp',
  'disk_faults.cpp',
  'disk_paths.cpp',
  'disk_power_loss.cpp',
  'distribution.cpp',
  'distribution_text.cpp',
  'engine_failure.cpp',
  'ensure.cpp',
  'extent.cpp',
  'limits.cpp',
  'link.cpp',
  'memory_backend.cpp',
  'network.cpp',
  'node.cpp',
  'note.cpp',
  'one_line.cpp',
  'packed_blobs.cpp',
  'packing.cpp',
  'page_cache.cpp',
  'parked.cpp',
  'path_index.cpp',
  'plugin_backend.cpp',
  'posix_backend.cpp',
  'posix_directory.cpp',
  'posix_journal.cpp',
  'posix_verify.cpp',
  'posix_window.cpp',
  'queue.cpp',
  'retransmission.cpp',
  'shelf.cpp',
  'story.cpp',
  'tcp.cpp',
  'time.cpp',
  'timeline.cpp',
  'topology.cpp',
)

sim_lib = static_library('sim', sim_sources,
  include_directories: include_directories('..'),
  implicit_include_directories: false,  # The system's <time.h> is not ours.
  dependencies: [fmt_dep, dl_dep],
  cpp_args: jumbo_args + profile_args,
  override_options: ['optimization=' + (profile == 'none' ? optimization : '2')] +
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
