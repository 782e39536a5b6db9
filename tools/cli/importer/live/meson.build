librdkafka_dep = dependency('rdkafka', version: '>=2.0', required: get_option('librdkafka'))
if not librdkafka_dep.found()
  cli_deps += declare_dependency(compile_args: '-DODRADEK_WITHOUT_LIBRDKAFKA')
  subdir_done()
endif
cli_deps += librdkafka_dep

sources += files(
  'admin_client.cpp',
  'api_limits.cpp',
  'broker_version.cpp',
  'connection_config.cpp',
  'connection_errors.cpp',
  'consumer_groups.cpp',
  'coverage_gaps.cpp',
  'described_configs.cpp',
  'jaas_entry.cpp',
  'live_reader.cpp',
  'record_rates.cpp',
)
