# The two programs.

# A seed reproduces a run only in the same build, so each run records its commit.
build_version = vcs_tag(
  command: ['git', 'describe', '--always', '--dirty', '--exclude=*'],
  fallback: 'no commit',
  input: 'cli/host/build_version.cpp.in',
  output: 'build_version.cpp',
)

source_digest = vcs_tag(
  command: [python.full_path(),
    meson.current_source_dir() / 'scripts' / 'source_digest.py'],
  input: 'scripts/source_digest.cpp.in',
  output: 'source_digest.cpp',
)

# A separate library, because every commit recompiles it and anything in the same unit.
build_version_lib = static_library('build_version', build_version, source_digest,
  include_directories: include_directories('..'),
  cpp_args: '-DODRADEK_VERSION="' + meson.project_version() + '"',
)

# The built report page is committed, so that building the program does not need Node.js.
embedded_sources += custom_target('page',
  command: [python, files('scripts/embed_page.py'), '@INPUT@',
    '@OUTPUT@'],
  input: 'cli/report/page.html',
  depend_files: files('scripts/embed_scenarios.py'),
  output: 'report_page.cpp',
)

# The lessons are embedded in the program, like the built-in scenarios.
embedded_sources += custom_target('course',
  command: [
    python,
    files('scripts/embed_course.py'),
    meson.project_source_root() / 'scenarios' / 'course',
    '@OUTPUT@',
    '@DEPFILE@',
  ],
  depend_files: files('scripts/embed_scenarios.py'),
  output: 'course_pages.cpp',
  depfile: 'course_pages.d',
)

embedded_lib = static_library('embedded', embedded_sources,
  dependencies: base_header_deps,
  override_options: cold_optimization,
)
cli_base_lib = static_library('cli_base', objects: objects_of['cli_base'])
cli_lib = static_library('cli', objects: objects_of['cli'], build_by_default: false)
json_lines_lib = static_library('json_lines', json_lines_sources,
  include_directories: include_directories('library'),
  cpp_args: jumbo_args,
  override_options: ['unity=' + (jumbo ? 'on' : 'off'), cold_optimization],
  dependencies: base_header_deps,
  build_by_default: false,
)

# A checkout builds odradek-base first; see cli/runner/runs/entry_points.h. The linker keeps the
# first copy of a template, so the optimized libraries come first.
programs = {}
program_deps = {}
code_deps = {}
foreach name, libs : {
  'odradek-base': [sim_lib, model_lib, cli_base_lib],
  'odradek': [sim_lib, model_lib, serving_lib, analysis_lib, api_lib, json_lines_lib, cli_lib,
    cli_base_lib, embedded_lib],
}
  is_complete = name == 'odradek'
  if is_complete and not complete
    subdir_done()
  endif
  commands_lib = static_library(name + '-commands', program_sources,
    cpp_args: ['-DODRADEK_COMPLETE=' + is_complete.to_string(),
      '-DODRADEK_REAL=' + with_real.to_string()],
    override_options: ['unity=' + (jumbo ? 'on' : 'off'), cold_optimization],
    dependencies: base_header_deps,
    build_by_default: false,
  )
  # Everything but main(), which tests replace.
  code_deps += {name: declare_dependency(link_whole: libs + commands_lib,
    link_with: [build_version_lib, gallery_lib],
    dependencies: [base_deps, is_complete ? complete_deps : []])}
  program_deps += {name: declare_dependency(dependencies: [allocator_dep, code_deps[name]])}
  programs += {name: executable(name,
    cpp_args: profile_args,
    link_with: main_lib,
    dependencies: program_deps[name],
    build_by_default: is_complete,
    install: is_complete,
  )}
endforeach
odradek = programs['odradek']
odradek_base = programs['odradek-base']

benchmark_dep = dependency('benchmark', required: get_option('benchmarks'))
subdir('bench')
