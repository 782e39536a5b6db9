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
      sources: files('cli/host/block_cache.cpp'),
      link_args: ['-Wl,--push-state,--no-as-needed', '-lmimalloc', '-Wl,--pop-state'],
    )
    allocator_dep = declare_dependency(
      sources: files('cli/host/large_pages.cpp'),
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
  input: 'cli/host/build_version.cpp.in',
  output: 'build_version.cpp',
)

source_digest = vcs_tag(
  command: [import('python').find_installation('python3').full_path(),
    meson.current_source_dir() / 'scripts' / 'source_digest.py'],
  input: 'scripts/source_digest.cpp.in',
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

subdir('cli/real')
subdir('cli/host/supervisor')

# The page of reports is committed as it was built, so that who builds the program needs no Node.
page_source = custom_target('page',
  command: [import('python').find_installation('python3'), files('scripts/embed_page.py'), '@INPUT@',
    '@OUTPUT@'],
  input: 'cli/report/page.html',
  depend_files: files('scripts/embed_scenarios.py'),
  output: 'report_page.cpp',
)

# The lessons travel with the program as the gallery does.
course_source = custom_target('course',
  command: [
    import('python').find_installation('python3'),
    files('scripts/embed_course.py'),
    meson.project_source_root() / 'scenarios' / 'course',
    '@OUTPUT@',
    '@DEPFILE@',
  ],
  depend_files: files('scripts/embed_scenarios.py'),
  output: 'course_pages.cpp',
  depfile: 'course_pages.d',
)

tools_sources = [
  'cli/app/app.cpp',
  'cli/commands/check/check.cpp',
  'cli/commands/check/json.cpp',
  'cli/commands/check/text.cpp',
  'cli/commands/course/browser.cpp',
  'cli/commands/course/course.cpp',
  'cli/commands/course/lesson.cpp',
  'cli/commands/course/lesson_html.cpp',
  'cli/commands/course/lesson_run.cpp',
  'cli/commands/course/lesson_site.cpp',
  'cli/commands/course/lesson_text.cpp',
  'cli/commands/course/local_server.cpp',
  'cli/commands/course/markdown.cpp',
  'cli/commands/course/pages.cpp',
  'cli/commands/course/web_address.cpp',
  'cli/report/explanation/breach.cpp',
  'cli/runner/runs/causes.cpp',
  'cli/runner/results/complaint.cpp',
  'cli/report/explanation/course.cpp',
  'cli/report/explanation/decisive_times.cpp',
  'cli/commands/explain/explain.cpp',
  'cli/report/explanation/flaw.cpp',
  'cli/report/explanation/json.cpp',
  'cli/commands/explain/likely_turn.cpp',
  'cli/report/explanation/program_trace.cpp',
  'cli/report/explanation/question.cpp',
  'cli/report/explanation/text.cpp',
  'cli/commands/explore/explore.cpp',
  'cli/commands/explore/output/files.cpp',
  'cli/commands/explore/output/json.cpp',
  'cli/commands/explore/output/junit.cpp',
  'cli/commands/explore/output/text.cpp',
  'cli/commands/explore/search/class_search.cpp',
  'cli/commands/explore/search/exploration.cpp',
  'cli/commands/explore/search/internal_topics.cpp',
  'cli/commands/explore/search/own_timeline.cpp',
  'cli/commands/explore/search/portable.cpp',
  'cli/commands/explore/search/remedies.cpp',
  'cli/commands/explore/search/symptoms.cpp',
  'cli/commands/explore/search/trial.cpp',
  'cli/commands/explore/space/baseline.cpp',
  'cli/commands/explore/space/branches.cpp',
  'cli/commands/explore/space/classes.cpp',
  'cli/commands/explore/space/faults.cpp',
  'cli/commands/explore/space/features.cpp',
  'cli/commands/explore/space/reduction.cpp',
  'cli/commands/kafka/cluster_view.cpp',
  'cli/commands/kafka/configs.cpp',
  'cli/commands/kafka/consumer_groups.cpp',
  'cli/commands/kafka/consumer_perf_test.cpp',
  'cli/commands/kafka/delete_records.cpp',
  'cli/commands/kafka/described_configs.cpp',
  'cli/runner/results/described_group.cpp',
  'cli/commands/kafka/described_quotas.cpp',
  'cli/commands/kafka/dump_log.cpp',
  'cli/commands/kafka/features.cpp',
  'cli/commands/kafka/generated_reassignment.cpp',
  'cli/commands/kafka/get_offsets.cpp',
  'cli/commands/kafka/group_changes.cpp',
  'cli/runner/loading/java_properties.cpp',
  'cli/commands/kafka/leader_election.cpp',
  'cli/commands/kafka/log_dir_moves.cpp',
  'cli/commands/kafka/log_dirs.cpp',
  'cli/commands/kafka/log_dump.cpp',
  'cli/commands/kafka/log_dump_json.cpp',
  'cli/commands/kafka/log_dump_text.cpp',
  'cli/commands/kafka/log_files.cpp',
  'cli/commands/kafka/metadata_quorum.cpp',
  'cli/commands/kafka/perf_cluster.cpp',
  'cli/commands/kafka/producer_perf_test.cpp',
  'cli/commands/kafka/reassign_partitions.cpp',
  'cli/commands/kafka/reassignment_json.cpp',
  'cli/commands/kafka/saved_cluster.cpp',
  'cli/commands/kafka/share_groups.cpp',
  'cli/commands/kafka/share_groups_options.cpp',
  'cli/commands/kafka/topics.cpp',
  'cli/commands/kafka/transactions.cpp',
  'cli/commands/kafka/words.cpp',
  'cli/runner/loading/exhibits.cpp',
  'cli/commands/museum/json.cpp',
  'cli/commands/museum/museum.cpp',
  'cli/commands/museum/real_visit.cpp',
  'cli/commands/museum/text.cpp',
  'cli/commands/museum/tournament.cpp',
  'cli/commands/museum/tournament_report.cpp',
  'cli/commands/museum/visit.cpp',
  'cli/commands/museum/visits_report.cpp',
  'cli/importer/clients/client_properties.cpp',
  'cli/importer/clients/client_settings.cpp',
  'cli/importer/clients/librdkafka_keys.cpp',
  'cli/importer/clients/librdkafka_reader.cpp',
  'cli/importer/clients/spring_environment.cpp',
  'cli/importer/clients/spring_keys.cpp',
  'cli/importer/clients/spring_reader.cpp',
  'cli/importer/input/env_files.cpp',
  'cli/importer/input/formats.cpp',
  'cli/importer/input/input_error.cpp',
  'cli/importer/input/input_file.cpp',
  'cli/importer/input/pattern.cpp',
  'cli/importer/input/properties.cpp',
  'cli/importer/input/read_inputs.cpp',
  'cli/importer/input/secrets.cpp',
  'cli/importer/input/variables.cpp',
  'cli/importer/live/admin_client.cpp',
  'cli/importer/live/api_limits.cpp',
  'cli/importer/live/broker_version.cpp',
  'cli/importer/live/connection_config.cpp',
  'cli/importer/live/connection_errors.cpp',
  'cli/importer/live/consumer_groups.cpp',
  'cli/importer/live/coverage_gaps.cpp',
  'cli/importer/live/described_configs.cpp',
  'cli/importer/live/jaas_entry.cpp',
  'cli/importer/live/live_reader.cpp',
  'cli/importer/live/record_rates.cpp',
  'cli/importer/merge/internal_topics.cpp',
  'cli/importer/merge/inventory.cpp',
  'cli/importer/merge/key_support.cpp',
  'cli/importer/merge/ledger.cpp',
  'cli/importer/merge/min_isr.cpp',
  'cli/importer/merge/optional_features.cpp',
  'cli/importer/merge/plan.cpp',
  'cli/importer/merge/server_configs.cpp',
  'cli/importer/merge/settings.cpp',
  'cli/importer/merge/topic_records.cpp',
  'cli/importer/merge/topics.cpp',
  'cli/importer/merge/topology.cpp',
  'cli/importer/merge/version.cpp',
  'cli/commands/new/new.cpp',
  'cli/importer/output/element.cpp',
  'cli/importer/output/faults.cpp',
  'cli/importer/output/import_report.cpp',
  'cli/importer/output/scenario.cpp',
  'cli/importer/output/workloads.cpp',
  'cli/importer/output/workloads/consumer_plan.cpp',
  'cli/importer/output/workloads/planned_client.cpp',
  'cli/importer/output/workloads/producer_plan.cpp',
  'cli/importer/text/cluster_records.cpp',
  'cli/importer/text/config_records.cpp',
  'cli/importer/text/line_boundaries.cpp',
  'cli/importer/text/properties_reader.cpp',
  'cli/importer/text/record_format.cpp',
  'cli/importer/text/table_records.cpp',
  'cli/importer/text/terminal_lines.cpp',
  'cli/importer/text/topic_records.cpp',
  'cli/importer/text/transcript.cpp',
  'cli/importer/text/wrapped_lines.cpp',
  'cli/importer/yaml/bitnami/bitnami_reader.cpp',
  'cli/importer/yaml/bitnami/bitnami_topics.cpp',
  'cli/importer/yaml/compose/compose_project.cpp',
  'cli/importer/yaml/compose/compose_reader.cpp',
  'cli/importer/yaml/compose/compose_server.cpp',
  'cli/importer/yaml/compose/properties_source.cpp',
  'cli/importer/yaml/deployment.cpp',
  'cli/importer/yaml/field_reader.cpp',
  'cli/importer/yaml/kafka_image.cpp',
  'cli/importer/yaml/strimzi/strimzi_nodes.cpp',
  'cli/importer/yaml/strimzi/strimzi_reader.cpp',
  'cli/importer/yaml/topic_script.cpp',
  'cli/importer/yaml/yaml_node.cpp',
  'cli/importer/yaml/yaml_parser.cpp',
  'cli/importer/yaml/yaml_reader.cpp',
  'cli/importer/yaml/zones.cpp',
  'cli/runner/options/options.cpp',
  'cli/commands/test/cpu_limit.cpp',
  'cli/programs/program_choice.cpp',
  'cli/commands/test/program_executor.cpp',
  'cli/commands/test/scenario_lock.cpp',
  'cli/commands/test/test.cpp',
  'cli/programs/program_run.cpp',
  'cli/programs/run/check_command.cpp',
  'cli/programs/run/guarded_process.cpp',
  'cli/programs/run/guardian.cpp',
  'cli/programs/run/input_budget.cpp',
  'cli/programs/run/launch_builder.cpp',
  'cli/programs/run/program_cluster.cpp',
  'cli/programs/run/program_log.cpp',
  'cli/programs/run/real_time_driver.cpp',
  'cli/programs/run/scratch_directory.cpp',
  'cli/programs/run/virtual_time_driver.cpp',
  'cli/commands/reference/configs.cpp',
  'cli/commands/reference/examples.cpp',
  'cli/runner/loading/gallery.cpp',
  'cli/commands/reference/invariants.cpp',
  'cli/commands/reference/schema.cpp',
  'cli/commands/reference/switches.cpp',
  'cli/commands/reference/validate.cpp',
  'cli/commands/replay/debug.cpp',
  'cli/commands/replay/debug_session.cpp',
  'cli/commands/replay/diff.cpp',
  'cli/runner/runs/lockstep.cpp',
  'cli/runner/loading/more_steps.cpp',
  'cli/commands/replay/narrow_text.cpp',
  'cli/commands/replay/program_change.cpp',
  'cli/commands/replay/replay.cpp',
  'cli/commands/replay/views.cpp',
  'cli/commands/replay/walk.cpp',
  'cli/report/charts.cpp',
  'cli/report/explained.cpp',
  'cli/report/groups_over_time.cpp',
  'cli/runner/results/headline.cpp',
  'cli/report/logs_over_time.cpp',
  'cli/report/messages_around.cpp',
  'cli/report/page.cpp',
  'cli/report/partitions_over_time.cpp',
  'cli/report/perfetto.cpp',
  'cli/report/processes_over_time.cpp',
  'cli/report/program_output.cpp',
  'cli/report/recording.cpp',
  'cli/report/report_data.cpp',
  'cli/runner/options/report_files.cpp',
  'cli/report/reports_of_runs.cpp',
  'cli/report/run_reports.cpp',
  'cli/report/shiviz.cpp',
  'cli/report/steps_of_run.cpp',
  'cli/report/trimmed.cpp',
  'cli/report/written_reports.cpp',
  'cli/commands/risk/answer.cpp',
  'cli/commands/risk/doubts.cpp',
  'cli/commands/risk/fault_summary.cpp',
  'cli/commands/risk/interval.cpp',
  'cli/commands/risk/risk.cpp',
  'cli/commands/risk/ties.cpp',
  'cli/runner/runs/all_runs.cpp',
  'cli/runner/results/cause_counts.cpp',
  'cli/runner/loading/chosen_variants.cpp',
  'cli/runner/folders/data_storage.cpp',
  'cli/runner/runs/determinism.cpp',
  'cli/runner/results/failure_kinds.cpp',
  'cli/runner/folders/folder.cpp',
  'cli/runner/folders/folder_mark.cpp',
  'cli/runner/results/group_numbers.cpp',
  'cli/host/jobs.cpp',
  'cli/runner/campaign/line.cpp',
  'cli/runner/loading/load.cpp',
  'cli/runner/results/machines_table.cpp',
  'cli/runner/results/modes_table.cpp',
  'cli/runner/loading/named_run.cpp',
  'cli/runner/results/notice_text.cpp',
  'cli/runner/runs/one_run.cpp',
  'cli/runner/results/outage_numbers.cpp',
  'cli/runner/results/outcome_figures.cpp',
  'cli/commands/run/reckoning.cpp',
  'cli/runner/results/record_numbers.cpp',
  'cli/runner/results/result_json.cpp',
  'cli/runner/results/result_numbers.cpp',
  'cli/runner/results/result_text.cpp',
  'cli/commands/run/run.cpp',
  'cli/output/screen.cpp',
  'cli/runner/results/section_output.cpp',
  'cli/commands/run/storage.cpp',
  'cli/runner/results/story_choice.cpp',
  'cli/runner/results/summary.cpp',
  'cli/runner/results/summary_table.cpp',
  'cli/runner/campaign/tested_laws.cpp',
  'cli/runner/results/variants_table.cpp',
  'cli/runner/results/violation_causes.cpp',
  'cli/runner/results/words.cpp',
  'cli/serving/cluster/activity_feed.cpp',
  'cli/serving/cluster/cluster_health.cpp',
  'cli/serving/cluster/folder_lock.cpp',
  'cli/serving/cluster/input_recorder.cpp',
  'cli/serving/cluster/recorded_cluster.cpp',
  'cli/serving/cluster/served_cluster.cpp',
  'cli/serving/cluster/served_run.cpp',
  'cli/serving/cluster/step_status.cpp',
  'cli/serving/control/control_api.cpp',
  'cli/serving/control/control_json.cpp',
  'cli/serving/control/openapi.cpp',
  'cli/serving/control/pending_waits.cpp',
  'cli/commands/ctl/ctl.cpp',
  'cli/commands/ctl/ctl_request.cpp',
  'cli/commands/ctl/ctl_text.cpp',
  'cli/serving/data/disk_mirror.cpp',
  'cli/serving/data/served_data.cpp',
  'cli/serving/data/state_file.cpp',
  'cli/commands/serve/fixture/fixture_folder.cpp',
  'cli/commands/serve/fixture/test_fixture.cpp',
  'cli/commands/serve/live_server.cpp',
  'cli/serving/recording/input_file.cpp',
  'cli/serving/recording/reader.cpp',
  'cli/serving/recording/setup_file.cpp',
  'cli/serving/recording/writer.cpp',
  'cli/commands/serve/serve.cpp',
  'cli/commands/serve/serve_settings.cpp',
  'cli/serving/server_log.cpp',
  'cli/serving/transport/addresses.cpp',
  'cli/serving/transport/broker_listener.cpp',
  'cli/serving/transport/client_connection.cpp',
  'cli/serving/transport/event_loop.cpp',
  'cli/serving/transport/frame_buffer.cpp',
  'cli/serving/transport/tcp_transport.cpp',
  'cli/commands/shrink/programs/fault_schedule.cpp',
  'cli/commands/shrink/programs/fault_search.cpp',
  'cli/commands/shrink/programs/program_trials.cpp',
  'cli/commands/shrink/programs/shrink_programs.cpp',
  'cli/commands/shrink/report.cpp',
  'cli/commands/shrink/shrink.cpp',
  'cli/commands/shrink/shrinking.cpp',
  'cli/commands/shrink/words.cpp',
  'cli/runner/campaign/campaign.cpp',
  'cli/report/campaign/cases.cpp',
  'cli/report/campaign/cause_summary.cpp',
  'cli/runner/campaign/conductor.cpp',
  'cli/report/campaign/data.cpp',
  'cli/runner/campaign/folder.cpp',
  'cli/report/campaign/github.cpp',
  'cli/runner/campaign/guided/finding_files.cpp',
  'cli/runner/campaign/guided/search_details.cpp',
  'cli/commands/sweep/search_executor.cpp',
  'cli/report/campaign/search_output.cpp',
  'cli/runner/campaign/guided/search_totals.cpp',
  'cli/commands/sweep/merge.cpp',
  'cli/report/campaign/output.cpp',
  'cli/runner/campaign/plan.cpp',
  'cli/host/processes.cpp',
  'cli/runner/options/program_options.cpp',
  'cli/runner/campaign/result.cpp',
  'cli/runner/campaign/scenario_files.cpp',
  'cli/runner/campaign/simulation_executor.cpp',
  'cli/commands/sweep/sweep.cpp',
  'cli/runner/campaign/test_details.cpp',
  'cli/report/campaign/test_report.cpp',
  'cli/report/campaign/test_table.cpp',
  'cli/report/campaign/test_text.cpp',
  'cli/report/campaign/text.cpp',
  'cli/host/temporary_shelf.cpp',
  'cli/app/completions.cpp',
  'cli/app/done_elsewhere.cpp',
  'cli/app/help.cpp',
  'cli/host/signals.cpp',
  'cli/output/terminal.cpp',
  'cli/output/typed_line.cpp',
  'cli/output/csv_line.cpp',
  'cli/output/error_text.cpp',
  'cli/output/json_text.cpp',
  'cli/output/markdown.cpp',
  'cli/output/paragraph.cpp',
  'cli/host/path_part.cpp',
  'cli/output/plain_text.cpp',
  'cli/output/table.cpp',
  'cli/output/values.cpp',
  'cli/host/whole_file.cpp',
  'cli/commands/tune/bottleneck.cpp',
  'cli/commands/tune/data.cpp',
  'cli/runner/loading/grid.cpp',
  'cli/runner/loading/read_for_trial.cpp',
  'cli/commands/tune/row.cpp',
  'cli/commands/tune/text.cpp',
  'cli/commands/tune/tune.cpp',
]

# Compilation units, as in model/meson.build. A new feature gets its own component, so that the
# first build does not grow.
# name, component, path prefixes
units = [
  ['sweep', 'analysis', [
    'cli/commands/check/', 'cli/commands/risk/', 'cli/commands/shrink/', 'cli/commands/sweep/',
    'cli/commands/tune/', 'cli/host/processes.cpp', 'cli/output/typed_line.cpp',
    'cli/report/campaign/', 'cli/runner/campaign/campaign.cpp', 'cli/runner/campaign/conductor.cpp',
    'cli/runner/campaign/folder.cpp', 'cli/runner/campaign/guided/', 'cli/runner/campaign/line.cpp',
    'cli/runner/campaign/plan.cpp', 'cli/runner/campaign/result.cpp',
    'cli/runner/campaign/scenario_files.cpp', 'cli/runner/campaign/simulation_executor.cpp',
    'cli/runner/campaign/test_details.cpp', 'cli/runner/loading/grid.cpp',
    'cli/runner/loading/read_for_trial.cpp', 'cli/runner/options/program_options.cpp',
  ]],
  ['base', 'base', [
    'cli/app/', 'cli/commands/reference/', 'cli/commands/run/', 'cli/host/', 'cli/output/',
    'cli/runner/campaign/', 'cli/runner/folders/', 'cli/runner/loading/chosen_variants.cpp',
    'cli/runner/loading/exhibits.cpp', 'cli/runner/loading/gallery.cpp',
    'cli/runner/loading/java_properties.cpp', 'cli/runner/loading/load.cpp',
    'cli/runner/loading/named_run.cpp', 'cli/runner/options/', 'cli/runner/results/',
    'cli/runner/runs/',
  ]],
  ['import_readers', 'importer', [
    'cli/importer/clients/', 'cli/importer/input/', 'cli/importer/text/', 'cli/importer/yaml/',
  ]],
  ['import_merge', 'importer', [
    'cli/commands/new/', 'cli/importer/',
  ]],
  ['explore', 'analysis', [
    'cli/commands/explore/',
  ]],
  ['kafka', 'kafka', [
    'cli/commands/kafka/',
  ]],
  ['course', 'course', [
    'cli/commands/course/',
  ]],
  ['serve_sockets', 'serve', [
    'cli/serving/transport/',
  ]],
  ['serve', 'serve', [
    'cli/commands/ctl/', 'cli/commands/serve/', 'cli/serving/',
  ]],
  ['programs', 'test', [
    'cli/commands/test/', 'cli/programs/',
  ]],
  ['real', 'real', [
    'cli/commands/museum/real_visit.cpp',
  ]],
  ['analysis', 'analysis', [
    'cli/',
  ]],
]
files_of = {}
foreach source : tools_sources
  if source.startswith('cli/importer/live/') and not librdkafka_dep.found()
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

http_lib = static_library('http', 'cli/host/http/http_client.cpp', 'cli/host/http/http_server.cpp',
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
foreach row : components
  lib = static_library('tools_' + row[0], sources_of[row[0]], row[2],
    cpp_pch: jumbo ? [] : 'cli/precompiled/tools.h',
    cpp_args: [jumbo_args, '-DODRADEK_VIRTUAL_TIME=@0@'.format(with_virtual_time.to_int())],
    override_options: ['unity=' + (jumbo ? 'off' : 'on'), 'unity_size=10', tools_optimization],
    dependencies: [tools_deps, deps_of.get(row[0], [])],
    build_by_default: false,
  )
  libs_of += {row[0]: row[3] + [lib]}
endforeach
programs = {'odradek-base': ['base'], 'odradek': libs_of.keys()}

# Separate, so that tests can link everything else.
main_lib = static_library('main', 'cli/app/main.cpp',
  dependencies: tools_deps, override_options: tools_optimization)

partial_programs = []
foreach name, linked : programs
  # The linker keeps the first copy of a template, so the optimized libraries come first.
  libs = [sim_lib] + model_run_libs
  libs += model_extensions_lib
  foreach component : linked
    libs += libs_of.get(component, [])
  endforeach
  libs += static_library(name + '-commands', 'cli/app/entry_points.cpp', 'cli/app/verbs.cpp',
    cpp_args: ['-DODRADEK_COMPLETE=' + (name == 'odradek').to_string(),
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
