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

# In a library of its own: each commit changes it, and what is compiled with it.
build_version_lib = static_library('build_version', build_version,
  include_directories: include_directories('..'),
  cpp_args: '-DODRADEK_VERSION="' + meson.project_version() + '"',
)

subdir('real')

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

# The web server by itself: hardly anything takes as long to compile, and it changes seldom.
web_server_lib = static_library('web_server', 'course/local_server.cpp',
  cpp_args: ['-w'],
  override_options: [
    'optimization=' + (get_option('optimization') == '3' ? 'g' : get_option('optimization')),
  ],
  dependencies: [model_dep, threads_dep],
)

# By itself, so that tests can link all the rest.
main_lib = static_library('main', 'main.cpp', dependencies: [model_dep, json_dep, cli11_dep])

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
  'course/markdown.cpp',
  'course/pages.cpp',
  'course/web_address.cpp',
  'explain/breach.cpp',
  'explain/causes.cpp',
  'explain/complaint.cpp',
  'explain/course.cpp',
  'explain/explain.cpp',
  'explain/flaw.cpp',
  'explain/json.cpp',
  'explain/likely_turn.cpp',
  'explain/question.cpp',
  'explain/text.cpp',
  'kafka/cluster_view.cpp',
  'kafka/configs.cpp',
  'kafka/consumer_groups.cpp',
  'kafka/consumer_perf_test.cpp',
  'kafka/delete_records.cpp',
  'kafka/described_configs.cpp',
  'kafka/described_quotas.cpp',
  'kafka/described_group.cpp',
  'kafka/dump_log.cpp',
  'kafka/features.cpp',
  'kafka/generated_reassignment.cpp',
  'kafka/get_offsets.cpp',
  'kafka/group_changes.cpp',
  'kafka/java_properties.cpp',
  'kafka/leader_election.cpp',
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
  'new/described.cpp',
  'new/first_scenario.cpp',
  'new/new.cpp',
  'new/plan.cpp',
  'options.cpp',
  'reference/configs.cpp',
  'reference/examples.cpp',
  'reference/gallery.cpp',
  'reference/schema.cpp',
  'reference/switches.cpp',
  'reference/validate.cpp',
  'replay/debug.cpp',
  'replay/debug_session.cpp',
  'replay/diff.cpp',
  'replay/lockstep.cpp',
  'replay/more_steps.cpp',
  'replay/narrow_text.cpp',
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
  'report/recording.cpp',
  'report/report_data.cpp',
  'report/report_files.cpp',
  'report/reports_of_runs.cpp',
  'report/shiviz.cpp',
  'report/steps_of_run.cpp',
  'report/trimmed.cpp',
  'report/written_reports.cpp',
  'risk/answer.cpp',
  'risk/doubts.cpp',
  'risk/interval.cpp',
  'risk/risk.cpp',
  'run/all_runs.cpp',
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
  'run/storage.cpp',
  'run/story_choice.cpp',
  'run/tested_laws.cpp',
  'run/variants_table.cpp',
  'run/violation_causes.cpp',
  'run/words.cpp',
  'shrink/report.cpp',
  'shrink/shrink.cpp',
  'shrink/shrinking.cpp',
  'shrink/words.cpp',
  'sweep/campaign.cpp',
  'sweep/cases.cpp',
  'sweep/data.cpp',
  'sweep/folder.cpp',
  'sweep/github.cpp',
  'sweep/merge.cpp',
  'sweep/output.cpp',
  'sweep/plan.cpp',
  'sweep/processes.cpp',
  'sweep/result.cpp',
  'sweep/sweep.cpp',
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
  'verbs.cpp',
]

# With `jumbo` the files of some rooms are one file each.
# name, what begins so and is in no row above
rooms = [
  ['running', ['run/', 'sweep/', 'shrink/']],
  ['kafka', ['kafka/']],
  ['others', ['']],
]
tools_files = jumbo ? [] : files(tools_sources)
if jumbo
  files_in = {}
  foreach source : tools_sources
    foreach row : rooms
      fits = false
      foreach beginning : row[1]
        fits = fits or source.startswith(beginning)
      endforeach
      if fits
        files_in += {row[0]: files_in.get(row[0], []) + source}
        break
      endif
    endforeach
  endforeach
  foreach name, sources : files_in
    tools_files += configure_file(input: one_file, output: name + '.cpp', configuration: {
      'files': '#include "tools/' + '"\n#include "tools/'.join(sources) + '"',
    })
  endforeach
endif

tools_lib = static_library('tools',
  tools_files,
  gallery_source,
  page_source,
  course_source,
  cpp_pch: jumbo ? [] : 'precompiled/tools.h',
  cpp_args: jumbo_args,
  # What takes time is in the libraries; here it is compiling: most of a file's share of it are the
  # templates of json, so some files are always compiled as one.
  override_options: [
    'unity=' + (jumbo ? 'off' : 'on'),
    'unity_size=10',
    'optimization=' + (get_option('optimization') == '3' ? 'g' : get_option('optimization')),
  ],
  dependencies: [model_dep, json_dep, cli11_dep, md4c_dep, threads_dep, line_editor_dep],
)

odradek = executable('odradek',
  cpp_args: profile_args,  # So its operator new is inlined.
  # Of a template or an inline function the linker keeps the first copy that it meets: so first what
  # is compiled for speed.
  link_whole: [sim_lib] + model_libs + [tools_lib],
  link_with: [main_lib, build_version_lib, real_libs, web_server_lib],
  dependencies: [allocator_dep, model_dep, md4c_dep, threads_dep, line_editor_dep],
  install: true,
)

benchmark_dep = dependency('benchmark', required: get_option('benchmarks'))
subdir('bench')
