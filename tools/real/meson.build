# The readers of a real cluster's files are portable. The kafka-* commands use them too.
subdir('logs')
if not with_real
  sources += files('host/child.cpp')  # `assess --base` starts git.
  subdir_done()
endif

# The program carries its Java sources along: they are compiled against the Kafka that is to run.
embedded_sources += custom_target('clients',
  command: [
    python,
    files('embed_java.py'),
    meson.current_source_dir() / 'clients',
    '@OUTPUT@',
    '@DEPFILE@',
  ],
  output: 'client_sources.cpp',
  depfile: 'client_sources.d',
)

sources += files(
  'real_command.cpp',
  'real_folder.cpp',
  'real_run.cpp',
  'real_target.cpp',
  'unsupported.cpp',
)
subdir('comparison')
subdir('host')
subdir('measurement')
subdir('relay')
subdir('servers')
subdir('timeline')
subdir('verdict')
subdir('virtual')
subdir('workloads')
