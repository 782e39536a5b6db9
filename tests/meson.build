# The tests. Scenarios and Python tests are discovered when the build is configured, which
# tools/test does for a new file. Its default suite, `quick`, needs only the base program.
build_tests = not get_option('tests').disabled()
if build_tests
  doctest_dep = declare_dependency()
  # Debian's doctest has no .pc file, so look for the header first.
  if not cxx.has_header('doctest/doctest.h')
    doctest_dep = dependency('doctest', required: get_option('tests'))
    build_tests = doctest_dep.found()
  endif
endif
if not build_tests
  subdir_done()
endif

root = meson.project_source_root()
# tools/test installs requirements.txt in this virtual environment.
test_python = find_program(root / 'build/venv/bin/python3', python.full_path())
# Tests spend their time in the model, so they are optimized for build time.
# With clang, doctest names its cases by their lines, which collide in unity builds.
if cxx.get_id() == 'clang'
  doctest_dep = declare_dependency(dependencies: doctest_dep,
    compile_args: '-DDOCTEST_COUNTER=__COUNTER__')
endif

test_options = [cold_optimization]
test_unity = jumbo ? ['unity=on', 'unity_size=100'] : []
test_main = static_library('test_main', 'main.cpp',
  dependencies: doctest_dep, override_options: test_options)
test_env = {
  'ODRADEK_BUILD': meson.project_build_root(),
  'ODRADEK_LIBBSON': libbson_dep.found().to_string(),
  'ODRADEK_LIBRDKAFKA': librdkafka_dep.found().to_string(),
  'ODRADEK_LMDB': lmdb_found ? lmdb_backend.full_path() : '',
  'ODRADEK_PROGRAM': odradek.full_path(),
  'ODRADEK_ROOT': root,
  'ODRADEK_SANITIZED': (get_option('b_sanitize') != 'none').to_string(),
  'ODRADEK_VIRTUAL_TIME': with_virtual_time.to_string(),
}
test_defaults = {'env': test_env, 'timeout': 900, 'workdir': root}

# A small storage backend as a shared library, and a variant for each error that the loader detects.
# name, compiler arguments
test_backends = []
foreach row : [
  ['map_backend', []],
  ['map_backend_full', ['-DFULL_AT=1000']],
  ['map_backend_misreading', ['-DMISREADS=1']],
  ['map_backend_nameless', ['-DENTRY=some_other_function']],
  ['map_backend_of_new', ['-DOFFERED_VERSION=2']],
  ['map_backend_of_old', ['-DOFFERED_VERSION=0']],
  ['map_backend_short', ['-DTABLE_SIZE=24']],
]
  test_backends += shared_module(row[0],
    files('support/map_backend.cpp'),
    cpp_args: row[1],
    override_options: test_options,
    gnu_symbol_visibility: 'hidden',
    include_directories: include_directories('..'),
  )
endforeach
test_backends += shared_module('directory_backend', files('support/directory_backend.cpp'),
  override_options: test_options,
  include_directories: include_directories('..'),
)
# Their tests compile these plugins, in many variants.
durability_plugins = files('durability/rocksdb_backend.cpp', 'durability/segment_backend.cpp',
  'durability/snapshot_backend.cpp')
if host_machine.system() == 'linux' and get_option('b_sanitize') == 'none'
  test_backends += shared_module('miscount', files('support/miscount.cpp'))
endif
if lmdb_found
  test_backends += lmdb_backend
endif

test_sources = []
subdir('support')
subdir('fuzz')
subdir('library')
subdir('model')
subdir('real')
subdir('sim')
subdir('supervisor')

test('tidy',
  executable('tidy_tests', tidy_support, 'tidy_test.cpp',
    link_whole: test_main,
    dependencies: [sim_dep, doctest_dep],
    cpp_args: jumbo_args,
    override_options: test_options + test_unity,
  ),
  suite: ['tidy', 'quick'], kwargs: test_defaults)

test('assess_decision',
  executable('decision_tests', 'tools/decision_test.cpp',
    '../tools/assess/verdict/decision.cpp', '../tools/cli/runner/trials/interval.cpp',
    link_whole: test_main,
    dependencies: [sim_dep, doctest_dep],
    override_options: test_options,
  ),
  suite: 'tools',
)

test('tools/assess/findings',
  executable('findings_tests', 'tools/assess/findings_test.cpp',
    '../tools/assess/findings/recurrence.cpp',
    link_whole: test_main,
    dependencies: [model_dep, doctest_dep],
    override_options: test_options,
  ),
  suite: 'tools',
)

if allocator_dep.found()
  test('block_cache',
    executable('block_cache_tests', 'block_cache_test.cpp',
      link_whole: test_main,
      dependencies: [block_cache_dep, sim_dep, doctest_dep, threads_dep],
      override_options: test_options,
    ),
    suite: 'block_cache',
  )
  # mimalloc hides a double free, and the system's allocator aborts. These tests end the import of
  # invalid files with exceptions, after which GCC can destroy an aggregate twice.
  system_malloc = executable('odradek-system-malloc', link_with: main_lib,
    dependencies: code_deps['odradek'], build_by_default: false)
  foreach name, cases : {
    'importer/live': ['-k', 'invalid'],
    'importer/mutation': [],
    'serve/existing_suite': ['-k', 'refused'],
  }
    test(name + '_system_malloc', test_python, args: [files(name + '_test.py'), cases],
      suite: name.split('/')[0],
      kwargs: test_defaults + {'depends': system_malloc,
        'env': test_env + {'ODRADEK_PROGRAM': system_malloc.full_path()}})
  endforeach
endif

find = ['sh', '-c', 'cd "$0" && find "$@" | LC_ALL=C sort']

# A scenario passes if `run` exits with 0. The README's first failure gets its fix.
huge_scenarios = ['scale/thousand-brokers.json', 'zookeeper/or-kraft-hundred-thousand.json']
slow_scenarios = [
  'disks', 'share', 'tiered',
  'chaos/five-brokers-three-controllers.json',
  'groups/chaos.json',
  'groups/eager-or-cooperative.json',
  'groups/kip-848-chaos.json',
  'kraft/failover-with-10000-partitions.json',
  'kraft/strimzi-rolling-restart.json',
  'producer/librdkafka-and-java-keys.json',
  'scale/five-hundred-members.json',
  'scale/hundred-brokers.json',
  'storage/crash-loop-back-off.json',
  'transactions/exactly-once-under-chaos.json',
  'transactions/pipeline-under-chaos.json',
  'transactions/under-chaos.json',
  'zookeeper/or-kraft.json',
]
foreach path : run_command(find, root / 'scenarios', '.', '-name', '*.json', '!', '-path',
    './applications/*', '!', '-path', '*/out/*', check: true).stdout().strip().split('\n')
  name = path.substring(2)
  is_slow = name in slow_scenarios or name.split('/')[0] in slow_scenarios
  test('scenarios' / name, odradek_base,
    args: [name in huge_scenarios ? 'validate' : 'run', root / 'scenarios' / name,
      name == 'first-failure.json' ? ['--set', '/topics/orders/config/min.insync.replicas=2'] : []],
    suite: is_slow ? 'scenario' : ['scenario', 'quick'],
    timeout: is_slow ? 600 : 120,
  )
endforeach

# Scenarios for comparisons with real Kafka.
test('real/features', odradek,
  args: ['sweep', root / 'tests/real/features', '--seeds', '1', '--keep-going'],
  suite: 'scenario', timeout: 600)

# Every exhibit must violate its invariant within its seeds, and pass with the fix.
test('museum', odradek, args: ['museum', 'run', '--all'], suite: 'museum', timeout: 600,
  priority: 2)

# The same for the exhibits that are written for real clusters, each with its control run.
test('museum-found', odradek,
  args: ['museum', 'run', '--seeds', '3', files(
    '../scenarios/found/auto-commit-omits-current-poll.json',
    '../scenarios/found/commits-in-order.json',
    '../scenarios/found/coordinator-loads-what-is-committed.json',
    '../scenarios/found/deposed-coordinator-is-silent.json',
    '../scenarios/found/every-member-has-a-session.json',
    '../scenarios/found/forgotten-member-owns-nothing.json',
    '../scenarios/found/late-commit-is-fenced.json',
    '../scenarios/found/log-start-written-at-once.json',
    '../scenarios/found/proposal-outlives-equal-epoch.json',
    '../scenarios/found/reassignment-keeps-leader.json',
    '../scenarios/found/reassignment-rollback-hangs.json',
    '../scenarios/found/recovery-stops-at-a-gap.json',
    '../scenarios/found/reelected-leader-forgets-followers.json',
    '../scenarios/found/removed-replica-not-eligible.json',
    '../scenarios/found/retried-commit-is-worked-on.json',
    '../scenarios/found/revoked-is-committed.json',
    '../scenarios/found/static-rejoin-heeds-subscription.json',
    '../scenarios/found/unclean-leader-cuts-to-stable.json',
  )],
  suite: 'museum',
  timeout: 300,
)

# Python tests that need more targets than the program.
python_depends = {
  'model/base/record_bytes/independent_reader': executable('write_batches', write_batches_sources,
    dependencies: model_dep, override_options: test_options + test_unity),
  'schema': executable('print_schema', 'print_schema.cpp',
    dependencies: model_dep, override_options: test_options),
  'tools/components': odradek_base,
  'tools/installed_library': odradek_library,
}
# Python tests that need no build.
script_tests = ['library/subproject', 'links', 'real/agreement', 'tools/ci', 'tools/launcher',
  'tools/lint', 'tools/selection', 'translations']
# These start real clusters, and belong to `tools/test real`.
manual_tests = ['real/cleanup', 'real/end_to_end', 'real/virtual_time']
# These link with the system's compiler and libraries, which a toolchain does not use.
is_toolchain = meson.get_external_property('is_toolchain', 'no') == 'yes'
durability_tests = ['durability/engines', 'durability/planted_bugs', 'durability/scenarios',
  'durability/system_calls', 'tools/storage_plugin']
system_tests = is_toolchain ? ['tools/installed_library'] : []
system_tests += is_toolchain or not with_virtual_time ? durability_tests : []
# These need only the base program, so they are among the quick tests.
quick_tests = ['exhibit_sample', 'verdicts/accounts', 'verdicts/identity', 'verdicts/stalls']
quick_defaults = test_defaults + {'depends': odradek_base,
  'env': test_env + {'ODRADEK_PROGRAM': odradek_base.full_path()}}
foreach name : quick_tests
  test(name, test_python, args: files(name + '_test.py'), suite: ['verdicts', 'quick'],
    kwargs: quick_defaults)
endforeach
test('digest_sample', test_python, args: [files('digest_test.py'), '--sample'], suite: 'quick',
  priority: 1, kwargs: quick_defaults)
# These run hundreds of generated or converted scenarios, so the slow suites have only samples.
sweep_tests = ['both_modes', 'events/sweep', 'generated/features', 'generated/generated',
  'verdicts/explore_schedules']
foreach path : run_command(find, root / 'tests', '.', '-name', 'node_modules', '-prune', '-o',
    '-name', '*_test.py', '-print', check: true).stdout().strip().split('\n')
  name = path.substring(2, -8)
  if name in manual_tests + system_tests + quick_tests
    continue
  endif
  starts_kafka = name == 'tools/real_kafka'
  test(name, test_python,
    args: root / 'tests' / path.substring(2),
    depends: name in script_tests ? [] : [odradek, test_backends, python_depends.get(name, [])],
    suite: [starts_kafka ? 'java' : name.split('/')[0], name in sweep_tests ? 'sweeps' : []],
    is_parallel: not starts_kafka,
    # The long tests start first, so that no core is idle at the end.
    priority: name.startswith('verdicts/') ? 3 : 1,
    kwargs: test_defaults,
  )
endforeach

test('version', test_python, args: [files('../tools/scripts/copy_version.py'), '--check'])

foreach name, args : {
  # With ZooKeeper, this seed's ISR has one replica between two samples.
  'events/short_dip': [files('events/oracle_test.py'), '--seeds=556..556'],
  # A deposed ZooKeeper controller outlives its successor.
  'events/deposed_controller': [files('events/oracle_test.py'), '--seeds=281..281'],
  # The only KRaft controller restarts during a dip.
  'events/restarted_controller': [files('events/oracle_test.py'), '--seeds=1323..1323'],
  # Members release a partition while they lose their membership: librdkafka, then Java.
  'events/revoked_once': [files('events/oracle_test.py'), '--seeds=357..357'],
  'events/revoked_and_lost': [files('events/oracle_test.py'), '--seeds=908..908'],
  # Two members own a partition at once.
  'events/two_owners': [files('events/oracle_test.py'), '--seeds=675..676'],
  # A member stops with a fatal error, and leaves its partitions idle.
  'events/stopped_member': [files('events/oracle_test.py'), '--seeds=211..211'],
  'events/sweep': [files('events/oracle_test.py'), '--seeds=1..2000', '--jobs=2'],
  'generated/features': [files('generated/generated_test.py'), '--features', '--seeds=1..60'],
  'generated/sample': [files('generated/generated_test.py'), '--seeds=1..30', '--no-pinned'],
  'manual/reference': [files('../tools/manual/generate.py'), odradek, '--check'],
  'serve/conformance': files('serve/conformance/compare.py'),
  # This cluster survives two faults, so its schedules run.
  'verdicts/explore_sample': [files('verdicts/explore_schedules_test.py'),
    '--clusters=329..329', '--faults=2', '--schedules=60'],
}
  test(name, test_python, args: args, depends: odradek,
    suite: [fs.name(name), name in sweep_tests ? 'sweeps' : []], kwargs: test_defaults)
endforeach
