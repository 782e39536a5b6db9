# The world. Knows time, chance, wires and disks; has never heard of Kafka.
fmt_dep = dependency('fmt', fallback: ['fmt', 'fmt_dep'])
dl_dep = dependency('dl', required: false)  # Backends of others are loaded while it runs.
boost_dep = dependency('boost')  # Only header-only libraries are used.

sources = []
sources += files('ensure.cpp', 'time.cpp')
subdir('containers')
subdir('disk')
subdir('engine')
subdir('network')
subdir('random')
subdir('storage')
subdir('trace')
sim_sources = sources

sim_unity = jumbo or as_library
foreach folder : get_option('separate')
  sim_unity = sim_unity and folder.split('/')[0] != 'sim'
endforeach
sim_lib = static_library('sim', sim_sources,
  include_directories: include_directories('..'),
  implicit_include_directories: false,  # The system's <time.h> is not ours.
  dependencies: [fmt_dep, dl_dep, boost_dep],
  cpp_args: jumbo_args + profile_args,
  override_options: ['optimization=' + (optimization == '3' ? '2' : optimization)] +
    library_options + (sim_unity ? ['unity=on', 'unity_size=1000'] : []),
)
sim_dep = declare_dependency(
  link_with: sim_lib,
  include_directories: include_directories('..'),
  dependencies: [fmt_dep, dl_dep],
)

if not as_library
  subdir('backends')
endif
