# The simulator as a library for C++ tests: one header, one static library, and the pkg-config and
# CMake files.

# Embeds the built-in scenarios in the library and the program. The depfile tracks new and changed
# scenarios.
gallery_source = custom_target('gallery',
  command: [
    python,
    files('../scripts/embed_scenarios.py'),
    meson.project_source_root() / 'scenarios',
    '@OUTPUT@',
    '@DEPFILE@',
  ],
  output: 'gallery_scenarios.cpp',
  depfile: 'gallery_scenarios.d',
)

gallery_lib = static_library('gallery', gallery_source,
  include_directories: include_directories('../..'),
  dependencies: fmt_dep,
  override_options: [cold_optimization] + library_options,
)

odradek_library = static_library('odradek',
  'odradek.cpp',
  '../cli/host/jobs.cpp',
  '../cli/host/whole_file.cpp',
  '../cli/output/values.cpp',
  '../cli/runner/folders/folder_mark.cpp',
  '../cli/runner/loading/gallery.cpp',
  '../cli/runner/loading/load.cpp',
  objects: objects_of['model'],
  link_whole: [sim_lib, gallery_lib],
  cpp_args: jumbo_args,
  override_options: [cold_optimization, 'unity=on', 'unity_size=12'] + library_options,
  include_directories: include_directories('../..'),
  dependencies: [fmt_dep, dl_dep, threads_dep],
  install: true,
)
install_headers('odradek/odradek.h', subdir: 'odradek')

# For a project that has this one as a subproject.
odradek_dep = declare_dependency(
  link_with: odradek_library,
  include_directories: include_directories('.'),
  dependencies: [fmt_dep, dl_dep, threads_dep, re2_dep] + codec_deps,
)
meson.override_dependency('odradek', odradek_dep)

import('pkgconfig').generate(odradek_library,
  name: 'odradek',
  description: 'A deterministic simulator of Apache Kafka clusters, for tests in C++',
  libraries: [fmt_dep, dl_dep, threads_dep, re2_dep] + codec_deps,
)

# The relative path to the prefix from LIBDIR/cmake/odradek, where find_package(odradek) looks.
to_prefix = '../..'
foreach folder : get_option('libdir').split('/')
  to_prefix += '/..'
endforeach
foreach name : ['odradekConfig.cmake', 'odradekConfigVersion.cmake']
  configure_file(
    input: name + '.in',
    output: name,
    configuration: {
      'version': meson.project_version(),
      'to_prefix': to_prefix,
      'libdir': get_option('libdir'),
      'includedir': get_option('includedir'),
    },
    install_dir: get_option('libdir') / 'cmake' / 'odradek',
    install_tag: 'devel',
  )
endforeach
