# The command line: main.cpp and one file per verb.
cli11_dep = dependency('CLI11', fallback: ['cli11', 'CLI11_dep'])
md4c_dep = dependency('md4c', fallback: ['md4c', 'md4c_dep'])

# Allocates for the program where it is there: a run is mostly small objects of a few sizes. The
# sanitizers bring an allocator of their own, and a test runs as well with the system's.
allocator_dep = dependency('', required: false)
if get_option('b_sanitize') == 'none' and host_machine.system() == 'linux'
  if cxx.find_library('mimalloc', has_headers: 'mimalloc.h', required: false).found()
    # Hardly anything asks it by name: it takes the place of malloc.
    block_cache_dep = declare_dependency(
      sources: files('block_cache.cpp'),
      link_args: ['-Wl,--push-state,--no-as-needed', '-lmimalloc', '-Wl,--pop-state'],
    )
    allocator_dep = declare_dependency(
      sources: files('large_pages.cpp'),
      dependencies: block_cache_dep,
    )
  endif
endif

# Who types commands can edit them where it is there.
line_editor_dep = cxx.find_library('edit', has_headers: 'editline/readline.h', required: false)

# A seed repeats a run of the same build only, so a run says which commit it is from.
build_version = vcs_tag(
  command: ['git', 'describe', '--always', '--dirty', '--exclude=*'],
  fallback: 'no commit',
  input: 'build_version.cpp.in',
  output: 'build_version.cpp',
)

source_digest = vcs_tag(
  command: [import('python').find_installation('python3').full_path(),
    meson.current_source_dir() / 'components' / 'source_digest.py'],
  input: 'components/source_digest.cpp.in',
  output: 'source_digest.cpp',
)

# In a library of its own: each commit changes it, and what is compiled with it.
build_version_lib = static_library('build_version', build_version, source_digest,
  include_directories: include_directories('..'),
  cpp_args: '-DODRADEK_VERSION="' + meson.project_version() + '"',
)

# Runs spend their time in the model, so the command line is optimized for build time.
tools_optimization = 'optimization=' + (optimization == '3' ? 'g' : optimization)
tools_deps = [model_dep.partial_dependency(compile_args: true, includes: true), fmt_dep, json_dep,
  cli11_dep, md4c_dep, threads_dep, line_editor_dep]
with_real = get_option('real').require(host_machine.system() == 'linux',
  error_message: '--real needs Linux').allowed()
librdkafka_dep = dependency('rdkafka', version: '>=2.0', required: get_option('librdkafka'))

subdir('real')
subdir('supervisor')

# The page of reports is committed as it was built, so that who builds the program needs no Node.
page_source = custom_target('page',
  command: [import('python').find_installation('python3'), files('embed_page.py'), '@INPUT@',
    '@OUTPUT@'],
  input: 'report/page.html',
  depend_files: files('embed_scenarios.py'),
  output: 'report_page.cpp',
)

# The lessons travel with the program as the gallery does.
course_source = custom_target('course',
  command: [
    import('python').find_installation('python3'),
    files('embed_course.py'),
    meson.project_source_root() / 'scenarios' / 'course',
    '@OUTPUT@',
    '@DEPFILE@',
  ],
  depend_files: files('embed_scenarios.py'),
  output: 'course_pages.cpp',
  depfile: 'course_pages.d',
)

tools_sources = [
  'app.cpp',
  'check/check.cpp',
  'check/json.cpp',
  'check/text.cpp',
  'course/browser.cpp',
  'course/course.cpp',
  'course/lesson.cpp',
  'course/lesson_html.cpp',
  'course/lesson_run.cpp',
  'course/lesson_site.cpp',
  'course/lesson_text.cpp',
  'course/local_server.cpp',
  'course/markdown.cpp',
  'course/pages.cpp',
  'course/web_address.cpp',
  'explain/breach.cpp',
  'explain/causes.cpp',
  'explain/complaint.cpp',
  'explain/course.cpp',
  'explain/decisive_times.cpp',
  'explain/explain.cpp',
  'explain/flaw.cpp',
  'explain/json.cpp',
  'explain/likely_turn.cpp',
  'explain/program_trace.cpp',
  'explain/question.cpp',
  'explain/text.cpp',
  'explore/explore.cpp',
  'explore/output/files.cpp',
  'explore/output/json.cpp',
  'explore/output/junit.cpp',
  'explore/output/text.cpp',
  'explore/search/class_search.cpp',
  'explore/search/exploration.cpp',
  'explore/search/internal_topics.cpp',
  'explore/search/own_timeline.cpp',
  'explore/search/portable.cpp',
  'explore/search/remedies.cpp',
  'explore/search/symptoms.cpp',
  'explore/search/trial.cpp',
  'explore/space/baseline.cpp',
  'explore/space/branches.cpp',
  'explore/space/classes.cpp',
  'explore/space/faults.cpp',
  'explore/space/features.cpp',
  'explore/space/reduction.cpp',
  'kafka/cluster_view.cpp',
  'kafka/configs.cpp',
  'kafka/consumer_groups.cpp',
  'kafka/consumer_perf_test.cpp',
  'kafka/delete_records.cpp',
  'kafka/described_configs.cpp',
  'kafka/described_group.cpp',
  'kafka/described_quotas.cpp',
  'kafka/dump_log.cpp',
  'kafka/features.cpp',
  'kafka/generated_reassignment.cpp',
  'kafka/get_offsets.cpp',
  'kafka/group_changes.cpp',
  'kafka/java_properties.cpp',
  'kafka/leader_election.cpp',
  'kafka/log_dir_moves.cpp',
  'kafka/log_dirs.cpp',
  'kafka/log_dump.cpp',
  'kafka/log_dump_json.cpp',
  'kafka/log_dump_text.cpp',
  'kafka/log_files.cpp',
  'kafka/metadata_quorum.cpp',
  'kafka/perf_cluster.cpp',
  'kafka/producer_perf_test.cpp',
  'kafka/reassign_partitions.cpp',
  'kafka/reassignment_json.cpp',
  'kafka/saved_cluster.cpp',
  'kafka/share_groups.cpp',
  'kafka/share_groups_options.cpp',
  'kafka/topics.cpp',
  'kafka/transactions.cpp',
  'kafka/words.cpp',
  'museum/exhibits.cpp',
  'museum/json.cpp',
  'museum/museum.cpp',
  'museum/real_visit.cpp',
  'museum/text.cpp',
  'museum/tournament.cpp',
  'museum/tournament_report.cpp',
  'museum/visit.cpp',
  'museum/visits_report.cpp',
  'new/clients/client_properties.cpp',
  'new/clients/client_settings.cpp',
  'new/clients/librdkafka_keys.cpp',
  'new/clients/librdkafka_reader.cpp',
  'new/clients/spring_environment.cpp',
  'new/clients/spring_keys.cpp',
  'new/clients/spring_reader.cpp',
  'new/input/env_files.cpp',
  'new/input/formats.cpp',
  'new/input/input_error.cpp',
  'new/input/input_file.cpp',
  'new/input/pattern.cpp',
  'new/input/properties.cpp',
  'new/input/read_inputs.cpp',
  'new/input/secrets.cpp',
  'new/input/variables.cpp',
  'new/live/admin_client.cpp',
  'new/live/api_limits.cpp',
  'new/live/broker_version.cpp',
  'new/live/connection_config.cpp',
  'new/live/connection_errors.cpp',
  'new/live/consumer_groups.cpp',
  'new/live/coverage_gaps.cpp',
  'new/live/described_configs.cpp',
  'new/live/jaas_entry.cpp',
  'new/live/live_reader.cpp',
  'new/live/record_rates.cpp',
  'new/merge/internal_topics.cpp',
  'new/merge/inventory.cpp',
  'new/merge/key_support.cpp',
  'new/merge/ledger.cpp',
  'new/merge/min_isr.cpp',
  'new/merge/optional_features.cpp',
  'new/merge/plan.cpp',
  'new/merge/server_configs.cpp',
  'new/merge/settings.cpp',
  'new/merge/topic_records.cpp',
  'new/merge/topics.cpp',
  'new/merge/topology.cpp',
  'new/merge/version.cpp',
  'new/new.cpp',
  'new/output/element.cpp',
  'new/output/faults.cpp',
  'new/output/import_report.cpp',
  'new/output/scenario.cpp',
  'new/output/workloads.cpp',
  'new/output/workloads/consumer_plan.cpp',
  'new/output/workloads/planned_client.cpp',
  'new/output/workloads/producer_plan.cpp',
  'new/text/cluster_records.cpp',
  'new/text/config_records.cpp',
  'new/text/line_boundaries.cpp',
  'new/text/properties_reader.cpp',
  'new/text/record_format.cpp',
  'new/text/table_records.cpp',
  'new/text/terminal_lines.cpp',
  'new/text/topic_records.cpp',
  'new/text/transcript.cpp',
  'new/text/wrapped_lines.cpp',
  'new/yaml/bitnami/bitnami_reader.cpp',
  'new/yaml/bitnami/bitnami_topics.cpp',
  'new/yaml/compose/compose_project.cpp',
  'new/yaml/compose/compose_reader.cpp',
  'new/yaml/compose/compose_server.cpp',
  'new/yaml/compose/properties_source.cpp',
  'new/yaml/deployment.cpp',
  'new/yaml/field_reader.cpp',
  'new/yaml/kafka_image.cpp',
  'new/yaml/strimzi/strimzi_nodes.cpp',
  'new/yaml/strimzi/strimzi_reader.cpp',
  'new/yaml/topic_script.cpp',
  'new/yaml/yaml_node.cpp',
  'new/yaml/yaml_parser.cpp',
  'new/yaml/yaml_reader.cpp',
  'new/yaml/zones.cpp',
  'options.cpp',
  'programs/command/cpu_limit.cpp',
  'programs/command/program_choice.cpp',
  'programs/command/program_executor.cpp',
  'programs/command/scenario_lock.cpp',
  'programs/command/test.cpp',
  'programs/program_run.cpp',
  'programs/run/check_command.cpp',
  'programs/run/guarded_process.cpp',
  'programs/run/guardian.cpp',
  'programs/run/input_budget.cpp',
  'programs/run/launch_builder.cpp',
  'programs/run/program_cluster.cpp',
  'programs/run/program_log.cpp',
  'programs/run/real_time_driver.cpp',
  'programs/run/scratch_directory.cpp',
  'programs/run/virtual_time_driver.cpp',
  'reference/configs.cpp',
  'reference/examples.cpp',
  'reference/gallery.cpp',
  'reference/invariants.cpp',
  'reference/schema.cpp',
  'reference/switches.cpp',
  'reference/validate.cpp',
  'replay/debug.cpp',
  'replay/debug_session.cpp',
  'replay/diff.cpp',
  'replay/lockstep.cpp',
  'replay/more_steps.cpp',
  'replay/narrow_text.cpp',
  'replay/program_change.cpp',
  'replay/replay.cpp',
  'replay/views.cpp',
  'replay/walk.cpp',
  'report/charts.cpp',
  'report/explained.cpp',
  'report/groups_over_time.cpp',
  'report/headline.cpp',
  'report/logs_over_time.cpp',
  'report/messages_around.cpp',
  'report/page.cpp',
  'report/partitions_over_time.cpp',
  'report/perfetto.cpp',
  'report/processes_over_time.cpp',
  'report/program_output.cpp',
  'report/recording.cpp',
  'report/report_data.cpp',
  'report/report_files.cpp',
  'report/reports_of_runs.cpp',
  'report/run_reports.cpp',
  'report/shiviz.cpp',
  'report/steps_of_run.cpp',
  'report/trimmed.cpp',
  'report/written_reports.cpp',
  'risk/answer.cpp',
  'risk/doubts.cpp',
  'risk/fault_summary.cpp',
  'risk/interval.cpp',
  'risk/risk.cpp',
  'risk/ties.cpp',
  'run/all_runs.cpp',
  'run/cause_counts.cpp',
  'run/chosen_variants.cpp',
  'run/data_storage.cpp',
  'run/determinism.cpp',
  'run/failure_kinds.cpp',
  'run/folder.cpp',
  'run/folder_mark.cpp',
  'run/group_numbers.cpp',
  'run/jobs.cpp',
  'run/line.cpp',
  'run/load.cpp',
  'run/machines_table.cpp',
  'run/modes_table.cpp',
  'run/named_run.cpp',
  'run/notice_text.cpp',
  'run/one_run.cpp',
  'run/outage_numbers.cpp',
  'run/outcome_figures.cpp',
  'run/reckoning.cpp',
  'run/record_numbers.cpp',
  'run/result_json.cpp',
  'run/result_numbers.cpp',
  'run/result_text.cpp',
  'run/run.cpp',
  'run/screen.cpp',
  'run/section_output.cpp',
  'run/storage.cpp',
  'run/story_choice.cpp',
  'run/summary.cpp',
  'run/summary_table.cpp',
  'run/tested_laws.cpp',
  'run/variants_table.cpp',
  'run/violation_causes.cpp',
  'run/words.cpp',
  'serve/cluster/activity_feed.cpp',
  'serve/cluster/cluster_health.cpp',
  'serve/cluster/folder_lock.cpp',
  'serve/cluster/input_recorder.cpp',
  'serve/cluster/recorded_cluster.cpp',
  'serve/cluster/served_cluster.cpp',
  'serve/cluster/served_run.cpp',
  'serve/cluster/step_status.cpp',
  'serve/control/control_api.cpp',
  'serve/control/control_json.cpp',
  'serve/control/openapi.cpp',
  'serve/control/pending_waits.cpp',
  'serve/ctl/ctl.cpp',
  'serve/ctl/ctl_request.cpp',
  'serve/ctl/ctl_text.cpp',
  'serve/data/disk_mirror.cpp',
  'serve/data/served_data.cpp',
  'serve/data/state_file.cpp',
  'serve/fixture/fixture_folder.cpp',
  'serve/fixture/test_fixture.cpp',
  'serve/live_server.cpp',
  'serve/recording/input_file.cpp',
  'serve/recording/reader.cpp',
  'serve/recording/setup_file.cpp',
  'serve/recording/writer.cpp',
  'serve/serve.cpp',
  'serve/serve_settings.cpp',
  'serve/server_log.cpp',
  'serve/transport/addresses.cpp',
  'serve/transport/broker_listener.cpp',
  'serve/transport/client_connection.cpp',
  'serve/transport/event_loop.cpp',
  'serve/transport/frame_buffer.cpp',
  'serve/transport/tcp_transport.cpp',
  'shrink/programs/fault_schedule.cpp',
  'shrink/programs/fault_search.cpp',
  'shrink/programs/program_trials.cpp',
  'shrink/programs/shrink_programs.cpp',
  'shrink/report.cpp',
  'shrink/shrink.cpp',
  'shrink/shrinking.cpp',
  'shrink/words.cpp',
  'sweep/campaign.cpp',
  'sweep/cases.cpp',
  'sweep/cause_summary.cpp',
  'sweep/conductor.cpp',
  'sweep/data.cpp',
  'sweep/folder.cpp',
  'sweep/github.cpp',
  'sweep/guided/finding_files.cpp',
  'sweep/guided/search_details.cpp',
  'sweep/guided/search_executor.cpp',
  'sweep/guided/search_output.cpp',
  'sweep/guided/search_totals.cpp',
  'sweep/merge.cpp',
  'sweep/output.cpp',
  'sweep/plan.cpp',
  'sweep/processes.cpp',
  'sweep/program_options.cpp',
  'sweep/result.cpp',
  'sweep/scenario_files.cpp',
  'sweep/simulation_executor.cpp',
  'sweep/sweep.cpp',
  'sweep/test_details.cpp',
  'sweep/test_report.cpp',
  'sweep/test_table.cpp',
  'sweep/test_text.cpp',
  'sweep/text.cpp',
  'temporary_shelf.cpp',
  'terminal/completions.cpp',
  'terminal/done_elsewhere.cpp',
  'terminal/help.cpp',
  'terminal/signals.cpp',
  'terminal/terminal.cpp',
  'terminal/typed_line.cpp',
  'text/csv_line.cpp',
  'text/error_text.cpp',
  'text/json_text.cpp',
  'text/markdown.cpp',
  'text/paragraph.cpp',
  'text/path_part.cpp',
  'text/plain_text.cpp',
  'text/table.cpp',
  'text/values.cpp',
  'text/whole_file.cpp',
  'tune/bottleneck.cpp',
  'tune/data.cpp',
  'tune/grid.cpp',
  'tune/read_for_trial.cpp',
  'tune/row.cpp',
  'tune/text.cpp',
  'tune/tune.cpp',
]

# Compilation units, as in model/meson.build. A new feature gets its own component, so that the
# first build does not grow.
# name, component, path prefixes
units = [
  ['sweep', 'analysis', [
    'check/', 'risk/', 'run/line', 'shrink/', 'sweep/', 'terminal/typed_line', 'tune/',
  ]],
  ['base', 'base', [
    'app', 'options', 'temporary_', 'reference/', 'run/', 'terminal/', 'text/',
    'explain/causes', 'explain/complaint', 'kafka/described_group', 'kafka/java_properties',
    'museum/exhibits', 'replay/lockstep', 'report/headline', 'report/report_files',
  ]],
  ['import_readers', 'importer', ['new/clients/', 'new/input/', 'new/text/', 'new/yaml/']],
  ['import_merge', 'importer', ['new/']],
  ['explore', 'analysis', ['explore/']],
  ['kafka', 'kafka', ['kafka/']],
  ['course', 'course', ['course/']],
  ['serve_sockets', 'serve', ['serve/transport/']],
  ['serve', 'serve', ['serve/']],
  ['programs', 'test', ['programs/']],
  ['real', 'real', ['museum/real_']],
  ['analysis', 'analysis', ['']],
]
files_of = {}
foreach source : tools_sources
  if source.startswith('new/live/') and not librdkafka_dep.found()
    continue
  endif
  foreach unit : units
    fits = false
    foreach prefix : unit[2]
      fits = fits or source.startswith(prefix)
    endforeach
    if fits
      files_of += {unit[0]: files_of.get(unit[0], []) + source}
      break
    endif
  endforeach
endforeach
sources_of = {}
foreach unit : units
  sources = files(files_of[unit[0]])
  if jumbo
    sources = configure_file(input: one_file, output: unit[0] + '.cpp', configuration: {
      'files': '#include "tools/' + '"\n#include "tools/'.join(files_of[unit[0]]) + '"',
    })
  endif
  sources_of += {unit[1]: sources_of.get(unit[1], []) + sources}
endforeach

http_lib = static_library('http', 'serve/http/http_client.cpp', 'serve/http/http_server.cpp',
  override_options: ['unity=on', tools_optimization],
  dependencies: tools_deps,
  build_by_default: false,
)

# A partial program has one component and those that it requires; see components/component.h.
# name, required components, further sources, further libraries
components = [
  ['base', [], [gallery_source], []],
  ['analysis', ['base'], [page_source], [model_analysis_lib]],
  ['kafka', ['base'], [], [real_logs_lib, model_describe_lib]],
  ['importer', ['base'], [], []],
  ['course', ['base', 'analysis'], [course_source], [http_lib]],
  ['serve', ['base', 'analysis', 'kafka'], [wire_messages[0]], wire_libs + [http_lib]],
  ['test', ['base', 'analysis', 'kafka', 'serve'], [], supervisor_libs],
]
if with_real
  components += [['real', ['base', 'analysis'], [], [real_lib, real_logs_lib]]]
endif
deps_of = {'importer': [dependency('yaml-cpp'), re2_dep, librdkafka_dep.found() ? librdkafka_dep :
  declare_dependency(compile_args: '-DODRADEK_WITHOUT_LIBRDKAFKA')]}
libs_of = {}
programs = {}
foreach row : components
  lib = static_library('tools_' + row[0], sources_of[row[0]], row[2],
    cpp_pch: jumbo ? [] : 'precompiled/tools.h',
    cpp_args: [jumbo_args, '-DODRADEK_VIRTUAL_TIME=@0@'.format(with_virtual_time.to_int())],
    override_options: ['unity=' + (jumbo ? 'off' : 'on'), 'unity_size=10', tools_optimization],
    dependencies: [tools_deps, deps_of.get(row[0], [])],
    build_by_default: false,
  )
  libs_of += {row[0]: row[3] + [lib]}
  programs += {'odradek-' + row[0]: row[1] + [row[0]] + (row[0] == 'base' ? [] : ['extensions'])}
endforeach
libs_of += {'extensions': []}
programs += {'odradek-extensions': ['base', 'extensions']}
programs += {'odradek': libs_of.keys() + ['all']}

# Separate, so that tests can link everything else.
main_lib = static_library('main', 'main.cpp',
  dependencies: tools_deps, override_options: tools_optimization)

partial_programs = []
foreach name, linked : programs
  # The linker keeps the first copy of a template, so the optimized libraries come first.
  libs = [sim_lib] + model_run_libs
  libs += 'extensions' in linked ? model_extensions_lib : absent_extensions_lib
  foreach component : linked
    libs += libs_of.get(component, [])
  endforeach
  libs += static_library(name + '-commands', 'components/component.cpp', 'verbs.cpp',
    cpp_args: ['-DODRADEK_COMPONENTS=' + ','.join(linked),
      '-DODRADEK_REAL=' + with_real.to_string()],
    override_options: ['unity=on', tools_optimization],
    dependencies: tools_deps,
    build_by_default: false,
  )
  tools_dep = declare_dependency(link_whole: libs, link_with: build_version_lib,
    dependencies: [allocator_dep, tools_deps])
  program = executable(name,
    cpp_args: profile_args,
    link_with: main_lib,
    dependencies: tools_dep,
    build_by_default: name == 'odradek',
    install: name == 'odradek',
  )
  if name == 'odradek'
    odradek = program
    all_tools_dep = tools_dep
  else
    partial_programs += program
  endif
endforeach

benchmark_dep = dependency('benchmark', required: get_option('benchmarks'))
subdir('bench')
