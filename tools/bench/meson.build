# Benchmarks: meson test --benchmark --verbose. Their subjects are compiled in, at the level each
# program names.

if benchmark_dep.found()
  # With all of sim/ as one file, as tools/odradek builds it.
  foreach row : [
    ['chance', files('chance_bench.cpp')],
    ['engine', files('engine_bench.cpp')],
    ['posix', files('posix_bench.cpp')],
    ['queue', files('queue_bench.cpp')],
  ]
    foreach level : ['2', '3']
      benchmark(row[0] + '-O' + level,
        executable(row[0] + '_bench_O' + level,
          sim_sources, row[1],
          include_directories: include_directories('../..'),
          dependencies: [benchmark_dep, fmt_dep, dl_dep, boost_dep],
          implicit_include_directories: false,
          override_options: ['optimization=' + level, 'unity=on', 'unity_size=1000'],
          build_by_default: false,
        ),
        timeout: 600,
      )
    endforeach
  endforeach
  # Another simulator at the same work, where it is installed. Its headers of 3.37 are no C++20.
  ns3_dep = cxx.find_library('ns3-core', has_headers: 'ns3/simulator.h', required: false)
  if ns3_dep.found()
    executable('ns3_phold',
      'ns3_phold.cpp',
      cpp_args: ['-w', '-std=c++17'],
      dependencies: ns3_dep,
      override_options: ['optimization=3'],
      build_by_default: false,
    )
  endif
  benchmark('cluster',
    executable('cluster_bench',
      'cluster_bench.cpp',
      dependencies: [benchmark_dep, model_dep],
      build_by_default: false,
    ),
    args: files(
      '../../scenarios/chaos/five-brokers.json',
      '../../scenarios/performance/producer-perf-test.json',
      '../../scenarios/scale/at-rest-in-both-modes.json',
      '../../scenarios/scale/hundred-brokers.json',
      '../../scenarios/scale/thousand-brokers.json',
    ),
    timeout: 600,
  )
endif

executable('library_bench',
  'library_bench.cpp',
  dependencies: odradek_dep,
  build_by_default: false,
)

executable('time_by_cause',
  'time_by_cause.cpp',
  dependencies: model_dep,
  build_by_default: false,
)
