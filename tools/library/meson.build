# The simulator as a library, for tests in C++: one header, one static library, and what finds them,
# for pkg-config and for CMake.
threads_dep = dependency('threads')

# The gallery travels with the library and with the program; a scenario that is added or changed is
# taken up by itself.
gallery_source = custom_target('gallery',
  command: [
    import('python').find_installation('python3'),
    files('../scripts/embed_scenarios.py'),
    meson.project_source_root() / 'scenarios',
    '@OUTPUT@',
    '@DEPFILE@',
  ],
  output: 'gallery_scenarios.cpp',
  depfile: 'gallery_scenarios.d',
)

odradek_library = static_library('odradek',
  'odradek.cpp', '../cli/runner/loading/gallery.cpp', '../cli/host/jobs.cpp', '../cli/runner/loading/load.cpp',
  '../cli/runner/folders/folder_mark.cpp', '../cli/output/values.cpp', '../cli/host/whole_file.cpp',
  gallery_source,
  link_whole: [sim_lib] + model_libs,
  cpp_args: jumbo_args,
  override_options: ['optimization=' + (optimization == '3' ? '1' : optimization)] +
    library_options,
  dependencies: [model_dep.partial_dependency(compile_args: true, includes: true), fmt_dep, dl_dep,
    threads_dep],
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

# find_package(odradek) looks in LIBDIR/cmake/odradek, from where the prefix is so many folders up.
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
