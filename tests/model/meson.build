# Mirrors model/. Each folder here, or in kafka/, is one test program with its subfolders.
test_sources = []
subdir('analysis')
subdir('base')
subdir('causes')
subdir('check')
subdir('client')
subdir('cluster')
subdir('kafka')
subdir('scenario')
subdir('serving')

slow_suites = ['analysis', 'cluster', 'kafka/kraft', 'kafka/machine', 'kafka/share', 'kafka/zk',
  'serving']
libs_of = {'analysis': analysis_lib, 'check': analysis_lib, 'serving': [serving_lib, analysis_lib]}

includes_of = {}
sources_of = {}
foreach source : test_sources
  folder = fs.parent(source)
  names = folder.split('/')
  suite = names[2] == 'kafka' ? 'kafka' / names[3] : names[2]
  if jumbo and folder not in get_option('separate')
    line = '#include "@0@"\n'.format(folder / fs.name(source))
    includes_of += {suite: includes_of.get(suite, '') + line}
  else
    sources_of += {suite: sources_of.get(suite, []) + source}
  endif
endforeach
foreach suite, includes : includes_of
  sources_of += {suite: sources_of.get(suite, []) + configure_file(input: unit_template,
    output: fs.name(suite) + '_tests.cpp', configuration: {'files': includes})}
endforeach

# One target compiles all of them, so that they share a precompiled header.
all_sources = cluster_support
foreach suite, suite_sources : sources_of
  all_sources += suite_sources
endforeach
all_cases = static_library('all_cases', all_sources, generated_headers,
  cpp_pch: '../precompiled/tests.h',
  cpp_args: jumbo_args,
  dependencies: [header_deps, doctest_dep],
  override_options: test_options + ['unity=off'],
  build_by_default: false,
)

foreach suite, suite_sources : sources_of
  name = fs.name(suite)
  cases = static_library(name + '_cases',
    objects: all_cases.extract_objects(suite_sources, cluster_support))
  test('model' / suite,
    # The linker keeps the first copy of a template, so the optimized libraries come first.
    executable(name + '_tests',
      link_whole: [sim_lib, model_lib, libs_of.get(suite, []), cases, test_main],
      dependencies: [model_deps, threads_dep],
    ),
    suite: suite in slow_suites ? 'model' : ['model', 'quick'], priority: 1, kwargs: test_defaults)
endforeach
