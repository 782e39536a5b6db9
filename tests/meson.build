# Every test program is one row: what it links decides what it may know.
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

test_main = static_library('test_main', files('main.cpp'), dependencies: doctest_dep)

sim_tests = files(
  'sim/agenda_test.cpp',
  'sim/backend_test.cpp',
  'sim/chance_test.cpp',
  'sim/clock_test.cpp',
  'sim/long_list_test.cpp',
  'sim/describe_test.cpp',
  'sim/disk_devices_test.cpp',
  'sim/disk_damage_test.cpp',
  'sim/disk_model_test.cpp',
  'sim/disk_test.cpp',
  'sim/disk_without_backend_test.cpp',
  'sim/distribution_test.cpp',
  'sim/engine_disk_test.cpp',
  'sim/engine_test.cpp',
  'sim/engine_timers_test.cpp',
  'sim/ensure_test.cpp',
  'sim/fifo_test.cpp',
  'sim/link_faults_test.cpp',
  'sim/link_test.cpp',
  'sim/admission_test.cpp',
  'sim/limits_test.cpp',
  'sim/machine_test.cpp',
  'sim/network_death_test.cpp',
  'sim/network_life_test.cpp',
  'sim/network_test.cpp',
  'sim/numbered_test.cpp',
  'sim/page_cache_test.cpp',
  'sim/path_index_test.cpp',
  'sim/posix_backend_test.cpp',
  'sim/posix_verify_test.cpp',
  'sim/queue_test.cpp',
  'sim/rename_test.cpp',
  'sim/story_test.cpp',
  'sim/tcp_test.cpp',
  'sim/time_test.cpp',
  'sim/timeline_test.cpp',
  'sim/timers_test.cpp',
  'sim/topology_test.cpp',
  'support/allocations.cpp',
  'support/post_office.cpp',
  'support/probe.cpp',
  'support/token_ring.cpp',
)
steady_state_tests = files(
  'support/token_ring.cpp',
  'sim/steady_state_test.cpp',
)
model_tests = [
  'model/kafka/coordinator/any_assignment_test.cpp',
  'model/kafka/coordinator/assignors_test.cpp',
  'model/base/config_facts_test.cpp',
  'model/base/config_test.cpp',
  'model/base/reconfiguration_test.cpp',
  'model/kafka/coordinator/consumer_group_reconciliation_test.cpp',
  'model/kafka/coordinator/consumer_group_classic_test.cpp',
  'model/kafka/coordinator/consumer_group_test.cpp',
  'model/client/consumer_membership_test.cpp',
  'model/kafka/coordinator/coordinator_runtime_test.cpp',
  'model/base/datetime_test.cpp',
  'model/kafka/controller/election_test.cpp',
  'model/kafka/coordinator/group_coordinator_test.cpp',
  'model/kafka/coordinator/group_releases_test.cpp',
  'model/kafka/controller/image_test.cpp',
  'model/client/latency_histogram_test.cpp',
  'model/kafka/log/leader_epoch_cache_test.cpp',
  'model/base/metadata_version_test.cpp',
  'model/cluster/measure_test.cpp',
  'model/base/murmur2_test.cpp',
  'model/base/name_pattern_test.cpp',
  'model/base/network_client_test.cpp',
  'model/base/owners_test.cpp',
  'model/kafka/controller/partition_change_test.cpp',
  'model/kafka/controller/partition_set_test.cpp',
  'model/client/partitioner_class_test.cpp',
  'model/client/partitioner_test.cpp',
  'model/client/perf_report_test.cpp',
  'model/kafka/controller/placement_test.cpp',
  'model/kafka/log/producer_state_test.cpp',
  'model/base/record_test.cpp',
  'model/base/requests_test.cpp',
  'model/scenario/bad_test.cpp',
  'model/scenario/concise_test.cpp',
  'model/scenario/json_test.cpp',
  'model/scenario/reader_test.cpp',
  'model/scenario/selector_test.cpp',
  'model/scenario/units_test.cpp',
  'model/kafka/coordinator/server_assignors_test.cpp',
  'model/base/spelling_test.cpp',
  'model/base/switches_test.cpp',
  'model/base/text_template_test.cpp',
  'model/kafka/coordinator/transaction_coordinator_test.cpp',
  'model/client/transaction_manager_test.cpp',
  'model/kafka/coordinator/transaction_state_test.cpp',
]
replica_tests = [
  'model/kafka/replica/alter_partition_manager_test.cpp',
  'model/kafka/replica/fetch_session_test.cpp',
  'model/kafka/replica/log_dirs_test.cpp',
  'model/kafka/log/log_rules_test.cpp',
  'model/kafka/log/log_segments_test.cpp',
  'model/kafka/log/log_test.cpp',
  'model/kafka/replica/partition_test.cpp',
  'model/kafka/replica/read_replica_test.cpp',
  'model/kafka/replica/replica_fetcher_test.cpp',
  'model/kafka/replica/replica_manager_test.cpp',
  'model/kafka/replica/replica_offsets_test.cpp',
  'model/kafka/replica/replica_words_test.cpp',
  'model/kafka/replica/replication_quota_test.cpp',
  'model/kafka/replica/client_quotas_test.cpp',
  'model/kafka/replica/replication_switches_test.cpp',
  'model/kafka/replica/slot_index_test.cpp',
  'model/kafka/replica/truncation_designs_test.cpp',
]
control_tests = [
  'model/kafka/broker/broker_lifecycle_test.cpp',
  'model/kafka/broker/broker_test.cpp',
  'model/kafka/broker/broker_words_test.cpp',
  'model/kafka/controller/alter_partition_test.cpp',
  'model/kafka/controller/configs_test.cpp',
  'model/kafka/controller/directories_test.cpp',
  'model/kafka/controller/elections_test.cpp',
  'model/kafka/controller/features_test.cpp',
  'model/kafka/controller/leadership_test.cpp',
  'model/kafka/controller/reassignment_test.cpp',
  'model/kafka/controller/registration_test.cpp',
  'model/kafka/controller/topics_test.cpp',
  'model/kafka/controller/words_test.cpp',
  'model/kafka/broker/directory_assignments_test.cpp',
  'model/kafka/broker/server_test.cpp',
  'model/kafka/controller/topic_words_test.cpp',
]
storage_tests = [
  'model/kafka/log/cleaned_transactions_test.cpp',
  'model/kafka/log/log_cleaner_test.cpp',
  'model/kafka/log/replica_cleaner_test.cpp',
]
client_tests = [
  'model/client/accumulator_test.cpp',
  'model/client/admin_test.cpp',
  'model/client/client_versions_test.cpp',
  'model/client/client_words_test.cpp',
  'model/client/cluster_view_test.cpp',
  'model/client/group_answers_test.cpp',
  'model/client/group_member_test.cpp',
  'model/client/group_reset_test.cpp',
  'model/client/look_ahead_test.cpp',
  'model/client/partition_answers_test.cpp',
  'model/client/producer_test.cpp',
  'model/client/reader_test.cpp',
  'model/client/transaction_answers_test.cpp',
  'model/client/under_way_test.cpp',
]
machine_tests = [
  'model/kafka/machine/bounded_waits_test.cpp',
  'model/kafka/machine/broker_costs_test.cpp',
  'model/kafka/machine/dynamic_config_test.cpp',
  'model/kafka/machine/machine_test.cpp',
  'model/kafka/machine/broker_machine_test.cpp',
  'model/kafka/machine/collector_test.cpp',
  'model/kafka/machine/fetch_machine_test.cpp',
  'model/kafka/machine/heap_test.cpp',
]
check_tests = [
  'model/check/client_history_test.cpp',
  'model/check/compaction_test.cpp',
  'model/check/deletion_test.cpp',
  'model/check/ensemble_laws_test.cpp',
  'model/check/key_order_test.cpp',
  'model/check/migration_laws_test.cpp',
  'model/check/disputed_offsets_test.cpp',
  'model/check/fencing_test.cpp',
  'model/check/groups_test.cpp',
  'model/check/history/cycles_test.cpp',
  'model/check/history/jepsen_test.cpp',
  'model/check/history/line_order_test.cpp',
  'model/check/history/messages_test.cpp',
  'model/check/history/order_test.cpp',
  'model/check/history/progress_test.cpp',
  'model/check/history/random_test.cpp',
  'model/check/history/reader_test.cpp',
  'model/check/history/told.cpp',
  'model/check/isr_laws_test.cpp',
  'model/check/laws_test.cpp',
  'model/check/ledger_test.cpp',
  'model/check/metadata_test.cpp',
  'model/check/offset_ranges_test.cpp',
  'model/check/polls_test.cpp',
  'model/check/quorum_test.cpp',
  'model/check/quota_laws_test.cpp',
  'model/check/readers_test.cpp',
  'model/check/recovery_test.cpp',
  'model/check/registrations_test.cpp',
  'model/check/replication_test.cpp',
  'model/check/resets_test.cpp',
  'model/check/sequences_test.cpp',
  'model/check/sessions_test.cpp',
  'model/check/storage_test.cpp',
  'model/check/transactions_test.cpp',
  'model/check/transformations_test.cpp',
  'model/check/violation_coverage_test.cpp',
]
kraft_tests = [
  'model/kafka/kraft/quorum_simulation_test.cpp',
  'model/kafka/kraft/quorum_switches_test.cpp',
  'model/kafka/kraft/quorum_voters_test.cpp',
  'model/kafka/kraft/quorum_words_test.cpp',
  'model/kafka/kraft/quorum_world.cpp',
  'model/kafka/kraft/raft_rules_test.cpp',
  'model/kafka/kraft/snapshot_schedule_test.cpp',
]
zookeeper_tests = [
  'model/kafka/zk/zk_controller/controller_switches_test.cpp',
  'model/kafka/zk/zk_controller/controller_test.cpp',
  'model/kafka/zk/zk_controller/controller_world.cpp',
  'model/kafka/zk/zk_controller/partition_control_test.cpp',
  'model/kafka/zk/zk_controller/zk_data_test.cpp',
  'model/kafka/zk/zookeeper/chaos_test.cpp',
  'model/kafka/zk/zookeeper/disk_test.cpp',
  'model/kafka/zk/server/kafka_server_bench.cpp',
  'model/kafka/zk/server/kafka_server_test.cpp',
  'model/kafka/zk/server/metadata_loader_test.cpp',
  'model/kafka/zk/server/replica_assignment_test.cpp',
  'model/kafka/zk/zookeeper/ensemble_test.cpp',
  'model/kafka/zk/zookeeper/ensemble_world.cpp',
  'model/kafka/zk/zookeeper/story_test.cpp',
  'model/kafka/zk/zookeeper/znodes_test.cpp',
]
record_bytes_tests = [
  'model/base/record_bytes/metadata_bytes_test.cpp',
  'model/base/record_bytes/batch_test.cpp',
  'model/base/record_bytes/compression_test.cpp',
  'model/base/record_bytes/coordinator_messages_test.cpp',
  'model/base/record_bytes/index_test.cpp',
  'model/base/record_bytes/made_batches.cpp',
  'model/base/record_bytes/packing_test.cpp',
]
cluster_tests = [
  'model/cluster/availability_test.cpp',
  'model/cluster/chaos_budget_test.cpp',
  'model/cluster/chaos_test.cpp',
  'model/cluster/cluster_test.cpp',
  'model/cluster/conditions_test.cpp',
  'model/cluster/consumers_test.cpp',
  'model/cluster/faults_test.cpp',
  'model/cluster/long_logs_test.cpp',
  'model/cluster/parking_test.cpp',
  'model/cluster/reckoning_test.cpp',
  'model/cluster/record_events_test.cpp',
  'model/cluster/migration_test.cpp',
  'model/cluster/notices_test.cpp',
  'model/cluster/outages_test.cpp',
  'model/cluster/quorum_test.cpp',
  'model/cluster/quotas_test.cpp',
  'model/cluster/docket_test.cpp',
  'model/cluster/expectation_test.cpp',
  'model/cluster/replication_test.cpp',
  'model/cluster/restart_test.cpp',
  'model/cluster/result_totals_test.cpp',
  'model/cluster/roster_test.cpp',
  'model/cluster/script_test.cpp',
  'model/cluster/selection_test.cpp',
  'model/cluster/settings_test.cpp',
  'model/cluster/story_test.cpp',
  'model/cluster/upgrade_test.cpp',
  'model/cluster/timeline_test.cpp',
  'model/cluster/version_rules_test.cpp',
]
shrink_tests = [
  'model/analysis/shrink/ddmin_test.cpp',
  'model/analysis/shrink/simpler_test.cpp',
  'model/analysis/shrink/written_out_test.cpp',
]
explain_tests = [
  'model/analysis/explain/causal_graph_test.cpp',
  'model/analysis/explain/chronicle_test.cpp',
  'model/analysis/explain/provenance_test.cpp',
  'model/analysis/explain/repeated_work_test.cpp',
  'model/analysis/explain/saying_test.cpp',
]
tidy_tests = files(
  'support/source.cpp',
  'support/tidy.cpp',
  'tidy_test.cpp',
)

# A small storage backend as a shared library, and one for each mistake that its loader knows.
# name, what the compiler is told
test_backends = []
foreach row : [
  ['map_backend', []],
  ['map_backend_full', ['-DFULL_AT=1000']],
  ['map_backend_nameless', ['-DENTRY=some_other_function']],
  ['map_backend_of_new', ['-DOFFERED_VERSION=2']],
  ['map_backend_of_old', ['-DOFFERED_VERSION=0']],
  ['map_backend_short', ['-DTABLE_SIZE=24']],
]
  test_backends += shared_module(row[0],
    files('support/map_backend.cpp'),
    cpp_args: row[1],
    gnu_symbol_visibility: 'hidden',
    include_directories: include_directories('..'),
  )
endforeach
if host_machine.system() == 'linux' and get_option('b_sanitize') == 'none'
  test_backends += shared_module('miscount', files('support/miscount.cpp'))
endif
# For who builds one suite only (tools/test).
alias_target('test_backends', test_backends)
if lmdb_found
  test_backends += lmdb_backend
endif

# Tests spend their time in the model, so they are optimized for build time.
test_options = [tools_optimization]

# name, sources, timeout in seconds
model_suites = [
  ['model', model_tests, 300],
  ['replica', replica_tests, 300],
  ['storage', storage_tests, 300],
  ['control', control_tests, 300],
  ['client', client_tests, 300],
  ['check', check_tests, 60],
  ['cluster', cluster_tests, 300],
  ['kraft', kraft_tests, 120],
  ['machine', machine_tests, 120],
  ['zookeeper', zookeeper_tests, 120],
  ['record_bytes', record_bytes_tests, 300],
  ['shrink', shrink_tests, 60],
  ['guided', ['model/analysis/guided/search_test.cpp'], 120],
  ['explain', explain_tests, 60],
  ['extensions', ['model/kafka/share/share_checker_test.cpp', 'model/kafka/share/share_partition_test.cpp'], 60],
]
# One target compiles all of them, so that they share a precompiled header.
cluster_support = files('support/model_cluster.cpp')
model_test_sources = [cluster_support]
sources_of = {}
foreach row : model_suites
  sources = files(row[1])
  if jumbo
    sources = configure_file(input: one_file, output: row[0] + '_tests.cpp', configuration: {
      'files': '#include "tests/' + '"\n#include "tests/'.join(row[1]) + '"',
    })
  endif
  sources_of += {row[0]: sources}
  model_test_sources += sources
endforeach
model_test_objects = static_library('model_test_objects', model_test_sources,
  cpp_pch: 'precompiled/tests.h',
  cpp_args: jumbo_args,
  dependencies: [model_dep, doctest_dep],
  override_options: test_options + ['unity=off'],
  build_by_default: false,
)

slow_suites = [
  'explain', 'shrink', 'guided', 'kraft', 'zookeeper', 'machine', 'cluster', 'extensions',
]
# name, program, timeout in seconds
unit_suites = []
foreach row : model_suites
  cases = static_library(row[0] + '_cases',
    objects: model_test_objects.extract_objects(sources_of[row[0]], cluster_support))
  # The linker keeps the first copy of a template, so the optimized libraries come first.
  program = executable(row[0] + '_tests',
    link_whole: [sim_lib, model_run_libs, model_analysis_lib, model_extensions_lib, cases,
      test_main])
  unit_suites += [[row[0], program, row[2]]]
endforeach
foreach row : [['sim', sim_tests, 120], ['steady_state', steady_state_tests, 30],
    ['tidy', tidy_tests, 30]]
  program = executable(row[0] + '_tests', row[1],
    link_whole: test_main,
    dependencies: [sim_dep, doctest_dep],
    cpp_args: jumbo_args,
    override_options: test_options + (jumbo ? ['unity=on', 'unity_size=25'] : []),
  )
  unit_suites += [[row[0], program, row[2]]]
endforeach

# `tools/test` runs the suite `quick`, which needs no optional component of the command line.
odradek_base = partial_programs[0]
quick_targets = [odradek_base] + test_backends
foreach row : unit_suites
  is_quick = row[0] not in slow_suites
  quick_targets += is_quick ? row[1] : []
  test(row[0], row[1],
    depends: test_backends,
    env: {
      'ODRADEK_ROOT': meson.project_source_root(),
      'ODRADEK_BUILD': meson.project_build_root(),
    },
    suite: is_quick ? [row[0], 'quick'] : row[0],
    timeout: row[2],
    workdir: meson.project_source_root(),
  )
endforeach
alias_target('quick_tests', quick_targets)

if allocator_dep.found()
  test('block_cache',
    executable('block_cache_tests', 'block_cache_test.cpp',
      link_whole: test_main,
      dependencies: [block_cache_dep, sim_dep, doctest_dep, threads_dep],
      override_options: test_options,
    ),
    suite: 'block_cache',
  )
endif

# Every scenario is run by the built program, which exits with 0 only if it showed what it must.
# One row each: the file in scenarios/, timeout in seconds.
foreach row : [
  ['chaos/everything-at-once.json', 120],
  ['chaos/five-brokers-three-controllers.json', 240],
  ['chaos/five-brokers.json', 120],
  ['chaos/three-brokers.json', 60],
  ['controller/alterations-gone-after-a-restart.json', 60],
  ['controller/back-before-it-was-missed.json', 60],
  ['controller/broker-behind-a-slow-link.json', 60],
  ['controller/brokers-fall-silent-together.json', 60],
  ['controller/eligible-though-it-was-removed.json', 60],
  ['controller/fenced-follower-that-still-fetches.json', 60],
  ['controller/last-known-leader-lacks-records.json', 60],
  ['controller/last-known-leader.json', 60],
  ['controller/last-replica-standing.json', 60],
  ['controller/late-proposal.json', 60],
  ['controller/life-that-was-not-meant.json', 60],
  ['controller/min-insync-raised.json', 60],
  ['controller/preferred-leaders.json', 60],
  ['controller/proposal-from-before-a-return.json', 60],
  ['controller/reassignment-past-a-laggard.json', 60],
  ['controller/reassignment-under-crash.json', 60],
  ['controller/reassignment-under-load.json', 60],
  ['controller/registration-answer-lost.json', 60],
  ['controller/topic-deleted-while-written.json', 60],
  ['course/acks.json', 60],
  ['course/controller-dies.json', 60],
  ['course/follower-behind.json', 60],
  ['course/idempotence.json', 60],
  ['course/keys-and-partitions.json', 60],
  ['course/latest-of-each-key.json', 60],
  ['course/once-twice-or-never.json', 60],
  ['course/order-processors.json', 60],
  ['course/power-cut.json', 60],
  ['course/segments.json', 60],
  ['course/seven-days.json', 60],
  ['course/so-many-bytes.json', 60],
  ['course/two-topics-or-none.json', 60],
  ['course/without-a-key.json', 60],
  ['directories/disk-fails-while-loading.json', 60],
  ['directories/flush-fails-at-shutdown.json', 60],
  ['directories/last-replica-in-a-failed-directory.json', 60],
  ['directories/log-directory-failure.json', 60],
  ['directories/stopped-before-it-had-loaded.json', 60],
  ['disks/auto-join-chaos.json', 60],
  ['disks/controller-auto-join.json', 60],
  ['disks/disks-chaos.json', 60],
  ['disks/drain-a-disk.json', 60],
  ['disks/future-log-truncation.json', 60],
  ['disks/move-after-power-loss.json', 60],
  ['disks/move-from-failed-disk.json', 60],
  ['disks/move-replica.json', 60],
  ['disks/move-survives-leader-change.json', 60],
  ['disks/move-tiered-replica.json', 60],
  ['disks/move-to-full-disk.json', 60],
  ['disks/move-with-zookeeper.json', 60],
  ['disks/one-disk-stalls.json', 60],
  ['disks/promotion-keeps-leader-epoch.json', 60],
  ['disks/startup-keeps-current-log.json', 60],
  ['found/commits-in-order.json', 120],
  ['found/coordinator-loads-what-is-committed.json', 120],
  ['found/deposed-coordinator-is-silent.json', 120],
  ['found/every-member-has-a-session.json', 120],
  ['found/forgotten-member-owns-nothing.json', 120],
  ['found/late-commit-is-fenced.json', 120],
  ['found/log-start-written-at-once.json', 120],
  ['found/proposal-outlives-equal-epoch.json', 120],
  ['found/reassignment-rollback-hangs.json', 120],
  ['found/recovery-stops-at-a-gap.json', 120],
  ['found/reelected-leader-forgets-followers.json', 120],
  ['found/removed-replica-not-eligible.json', 120],
  ['found/retried-commit-is-worked-on.json', 120],
  ['found/revoked-is-committed.json', 120],
  ['found/static-rejoin-heeds-subscription.json', 120],
  ['found/unclean-leader-cuts-to-stable.json', 120],
  ['groups/answer-to-who-has-left.json', 60],
  ['groups/at-most-once.json', 120],
  ['groups/back-in-the-middle-of-a-move.json', 60],
  ['groups/back-under-its-old-name.json', 60],
  ['groups/both-protocols-under-chaos.json', 120],
  ['groups/chaos.json', 240],
  ['groups/commit-behind-a-later-one.json', 60],
  ['groups/committed-while-at-work.json', 60],
  ['groups/day-of-a-group.json', 120],
  ['groups/eager-or-cooperative.json', 240],
  ['groups/fenced-and-refused.json', 60],
  ['groups/few-partitions-move.json', 60],
  ['groups/former-member-commits.json', 60],
  ['groups/given-back-before-it-moves.json', 60],
  ['groups/given-back-behind-its-commit.json', 60],
  ['groups/group-sleeps-over-a-failover.json', 60],
  ['groups/join-response-lost.json', 60],
  ['groups/kip-848-chaos.json', 240],
  ['groups/killed-at-its-work.json', 60],
  ['groups/last-of-its-kind-is-replaced.json', 60],
  ['groups/lookup-without-an-answer.json', 60],
  ['groups/member-misses-a-generation.json', 60],
  ['groups/member-that-was-never-told.json', 60],
  ['groups/members-come-and-go.json', 120],
  ['groups/newcomer-asks-twice.json', 60],
  ['groups/offsets-expire-in-a-rebalance.json', 60],
  ['groups/offsets-of-many-segments.json', 60],
  ['groups/offsets-set-back.json', 60],
  ['groups/over-to-kip-848-and-back.json', 120],
  ['groups/poll-without-a-coordinator.json', 60],
  ['groups/quiet-partition-changes-hands.json', 60],
  ['groups/reading-while-it-gives-back.json', 60],
  ['groups/refused-in-an-old-epoch.json', 60],
  ['groups/session-of-its-own.json', 60],
  ['groups/sleeper-commits-what-it-knew.json', 60],
  ['groups/static-member-and-a-new-coordinator.json', 60],
  ['groups/static-member-back-too-soon.json', 60],
  ['groups/static-member-back-while-others-join.json', 60],
  ['groups/static-member-reads-something-new.json', 60],
  ['groups/static-members-restart.json', 120],
  ['groups/the-dead-are-waited-for.json', 60],
  ['groups/told-and-not-yet-taken.json', 60],
  ['groups/topics-by-an-expression.json', 60],
  ['groups/working-while-its-commit-fails.json', 60],
  ['groups/work-handed-over.json', 60],
  ['kraft/all-controllers-killed.json', 120],
  ['kraft/back-to-back-failures.json', 120],
  ['kraft/combined-nodes.json', 120],
  ['kraft/committed-data-lost-on-one.json', 120],
  ['kraft/controller-failover.json', 120],
  ['kraft/controllers-lose-power.json', 60],
  ['kraft/disruptive-voter.json', 120],
  ['kraft/failover-with-10000-partitions.json', 300],
  ['kraft/leader-crash-during-failover.json', 120],
  ['kraft/leader-heard-by-nobody.json', 120],
  ['kraft/leader-hears-nobody.json', 120],
  ['kraft/leader-isolated.json', 120],
  ['kraft/leader-removed-while-a-voter-is-away.json', 60],
  ['kraft/lone-controller.json', 60],
  ['kraft/majority-keeps-its-leader.json', 120],
  ['kraft/majority-lost.json', 120],
  ['kraft/minority-partitioned.json', 120],
  ['kraft/one-and-seven.json', 120],
  ['kraft/quiet-voter.json', 60],
  ['kraft/records-of-an-earlier-epoch.json', 60],
  ['kraft/registration-of-a-dead-life.json', 120],
  ['kraft/registration-of-a-former-life.json', 60],
  ['kraft/removed-leader-hears-one.json', 60],
  ['kraft/rolling-restart.json', 120],
  ['kraft/rolling-upgrade.json', 120],
  ['kraft/strimzi-rolling-restart.json', 180],
  ['kraft/snapshots-and-power-losses.json', 60],
  ['kraft/voter-that-does-not-know-it.json', 60],
  ['kraft/voter-that-fell-back.json', 60],
  ['kraft/voter-with-an-empty-disk.json', 60],
  ['kraft/voters-added-and-removed.json', 120],
  ['kraft/voters-in-a-hurry.json', 60],
  ['kraft/zombie-controller-is-asked.json', 60],
  ['performance/faster-than-the-disk.json', 60],
  ['performance/flushed-each-time.json', 60],
  ['performance/greedy-neighbour.json', 60],
  ['performance/linkedin-2014-acks-all.json', 120],
  ['performance/linkedin-2014-end-to-end.json', 60],
  ['performance/linkedin-2014-one-consumer.json', 120],
  ['performance/linkedin-2014-three-producers.json', 120],
  ['performance/linkedin-2014.json', 120],
  ['performance/more-handlers-while-it-runs.json', 60],
  ['performance/no-room-in-the-heap.json', 60],
  ['performance/old-data-from-the-disk.json', 60],
  ['performance/on-a-laptop.json', 60],
  ['performance/one-connection-too-many.json', 60],
  ['performance/one-slow-disk.json', 60],
  ['performance/pauses-and-sessions.json', 60],
  ['performance/pipeline-throughput.json', 120],
  ['performance/producer-perf-test.json', 60],
  ['performance/quota-shared-by-many.json', 60],
  ['performance/socket-buffers-across-an-ocean.json', 60],
  ['performance/throughput-or-latency.json', 60],
  ['performance/too-few-handlers.json', 60],
  ['producer/another-partition-refused.json', 120],
  ['producer/answers-lost.json', 120],
  ['producer/clock-two-hours-ahead.json', 60],
  ['producer/first-refused-second-taken.json', 120],
  ['producer/larger-than-the-topic-takes.json', 60],
  ['producer/librdkafka-and-java-keys.json', 180],
  ['producer/round-robin-leaves-out-partitions.json', 120],
  ['producer/second-batch-first.json', 120],
  ['producer/topic-that-nobody-created.json', 60],
  ['replication/acks-1-loses-data.json', 60],
  ['replication/ahead-of-an-unclean-leader.json', 60],
  ['replication/answer-about-an-old-epoch.json', 60],
  ['replication/answer-behind-the-news.json', 60],
  ['replication/asked-and-not-yet-answered.json', 60],
  ['replication/asymmetric-partition.json', 60],
  ['replication/broker-returns-without-its-log.json', 60],
  ['replication/clean-restart-forgets-sequences.json', 60],
  ['replication/compaction-hides-divergence.json', 60],
  ['replication/deletion-hides-divergence.json', 60],
  ['replication/epoch-without-a-record.json', 60],
  ['replication/epoch-zero-after-a-crash.json', 60],
  ['replication/epochs-that-were-missed.json', 60],
  ['replication/fetch-session-remembers-epochs.json', 60],
  ['replication/idle-follower-names-its-epoch.json', 60],
  ['replication/isr-shrinks-and-nobody-notices.json', 60],
  ['replication/isr-shrinks-behind-a-slow-follower.json', 60],
  ['replication/late-follower-joins-too-soon.json', 60],
  ['replication/late-news.json', 60],
  ['replication/late-word-to-a-new-leader.json', 60],
  ['replication/latest-offset-after-election.json', 60],
  ['replication/leader-crash.json', 60],
  ['replication/leader-epoch-truncation.json', 60],
  ['replication/log-that-became-another.json', 60],
  ['replication/log-start-behind-the-fork.json', 60],
  ['replication/min-insync-refuses-writes.json', 60],
  ['replication/news-ends-a-proposal.json', 60],
  ['replication/nothing-visible-below-min-insync.json', 60],
  ['replication/orderly-shutdown.json', 60],
  ['replication/partitioned-leader-steps-aside.json', 60],
  ['replication/power-loss-of-all-replicas.json', 60],
  ['replication/rack-local-reads.json', 60],
  ['replication/re-elected-without-noticing.json', 60],
  ['replication/reader-beside-a-fenced-broker.json', 60],
  ['replication/reader-beside-a-laggard.json', 60],
  ['replication/reassignment-under-throttle.json', 60],
  ['replication/smaller-isr-news-late.json', 60],
  ['replication/truncation-by-question.json', 60],
  ['replication/truncation-designs.json', 60],
  ['replication/unclean-election-off.json', 60],
  ['replication/unclean-election-on.json', 60],
  ['scale/at-rest-in-both-modes.json', 120],
  ['scale/five-hundred-members.json', 300],
  ['scale/hundred-brokers.json', 300],
  ['search/groups.json', 60],
  ['search/replication.json', 60],
  ['search/storage.json', 60],
  ['search/transactions.json', 60],
  ['share/fixed/share-acquire-from-start-offset.json', 60],
  ['share/fixed/share-added-partitions-start-at-zero.json', 60],
  ['share/fixed/share-gap-stops-at-range.json', 60],
  ['share/fixed/share-gaps-tracked.json', 60],
  ['share/fixed/share-initialization-retried.json', 60],
  ['share/fixed/share-release-skips-other-members.json', 60],
  ['share/fixed/share-rollback-checks-lock.json', 60],
  ['share/fixed/share-session-end-keeps-count.json', 60],
  ['share/fixed/share-start-keeps-log-start.json', 60],
  ['share/fixed/share-stored-start-never-falls.json', 60],
  ['share/fixed/share-unsent-acknowledgements-fail.json', 60],
  ['share/fixed/share-window-limits-fetch.json', 60],
  ['share/found/share-aborted-batch-spans-start.json', 60],
  ['share/found/share-aborted-moves-start.json', 60],
  ['share/found/share-compaction-blocks-start.json', 60],
  ['share/found/share-dead-letters-retried.json', 60],
  ['share/found/share-deleted-group-overwrites.json', 60],
  ['share/found/share-gap-follows-log-start.json', 60],
  ['share/found/share-initialization-idempotent.json', 60],
  ['share/found/share-late-deletion.json', 60],
  ['share/found/share-reset-bumps-epoch.json', 60],
  ['share/found/share-stale-epoch-reloads.json', 60],
  ['share/found/share-start-lost-in-failover.json', 60],
  ['share/found/share-start-passes-filled-gap.json', 60],
  ['share/found/share-start-persisted.json', 60],
  ['share/found/share-start-survives-clearing.json', 60],
  ['share/found/share-truncation-resets-start.json', 60],
  ['share/measured/share-acquire-modes.json', 60],
  ['share/measured/share-consumer-closed.json', 60],
  ['share/measured/share-consumer-killed.json', 60],
  ['share/measured/share-consumer-stalls.json', 60],
  ['share/measured/share-coordinator-killed.json', 60],
  ['share/measured/share-dead-letter-outage.json', 60],
  ['share/measured/share-late-acknowledgement.json', 60],
  ['share/measured/share-leader-killed.json', 60],
  ['share/measured/share-leader-moved.json', 60],
  ['share/rules/share-group-coordinator-killed.json', 60],
  ['share/rules/share-lock-renewed.json', 60],
  ['share/rules/share-offsets-administered.json', 60],
  ['share/rules/share-state-pruned.json', 60],
  ['share/rules/share-zombie-leader.json', 60],
  ['share/share-chaos.json', 60],
  ['share/share-first-member.json', 60],
  ['share/share-one-partition.json', 60],
  ['share/share-work-queue.json', 60],
  ['storage/bit-rot-and-recovery.json', 60],
  ['storage/bit-rot.json', 60],
  ['storage/compact-and-delete.json', 60],
  ['storage/compaction-of-transactions.json', 120],
  ['storage/compaction-of-what-is-not-committed.json', 60],
  ['storage/compaction-with-tombstones.json', 120],
  ['storage/coordinators-and-a-compacted-log.json', 120],
  ['storage/crash-loop-back-off.json', 180],
  ['storage/delete-records.json', 60],
  ['storage/deleted-batch-written-again.json', 60],
  ['storage/deleted-records-return.json', 60],
  ['storage/disk-full-in-the-middle-of-a-batch.json', 60],
  ['storage/disk-full.json', 60],
  ['storage/failed-flush-and-its-aftermath.json', 60],
  ['storage/fenced-replica-misses-deletion.json', 60],
  ['storage/high-watermark-nobody-leads.json', 120],
  ['storage/hole-after-power-loss.json', 60],
  ['storage/index-refuses-what-was-aborted.json', 120],
  ['storage/leader-epochs-after-power-loss.json', 60],
  ['storage/log-begun-anew.json', 60],
  ['storage/log-start-inside-a-batch.json', 60],
  ['storage/lying-flush.json', 60],
  ['storage/marker-with-the-key-of-a-record.json', 120],
  ['storage/more-keys-than-room.json', 120],
  ['storage/new-segment-without-a-name.json', 60],
  ['storage/recovery-point-runs-ahead.json', 60],
  ['storage/retention-and-a-clock-step.json', 60],
  ['storage/retention-of-what-is-not-committed.json', 60],
  ['storage/retention-while-logs-close.json', 120],
  ['storage/retry-after-retention.json', 60],
  ['storage/segment-begins-at-the-high-watermark.json', 60],
  ['storage/segments-and-power-losses.json', 60],
  ['storage/slow-disk-shrinks-isr.json', 60],
  ['storage/torn-tail.json', 60],
  ['tiered/fixed/compacted-then-tiered.json', 60],
  ['tiered/fixed/failed-upload-stays-in-store.json', 60],
  ['tiered/fixed/failed-uploads-count-as-data.json', 60],
  ['tiered/fixed/local-segments-count-twice.json', 60],
  ['tiered/fixed/metadata-manager-gives-up.json', 60],
  ['tiered/fixed/moved-log-keeps-uploaded-segments.json', 60],
  ['tiered/fixed/remote-segment-never-expires.json', 60],
  ['tiered/fixed/restart-forgets-remote-records.json', 60],
  ['tiered/found/deleted-segments-count-as-retained.json', 60],
  ['tiered/found/deleted-topic-leaks-segments.json', 60],
  ['tiered/found/finished-upload-counts-twice.json', 60],
  ['tiered/found/half-built-replica-leads.json', 60],
  ['tiered/found/half-built-replica-restarts.json', 60],
  ['tiered/found/last-tiered-offset-empty-store.json', 60],
  ['tiered/found/max-timestamp-ignores-remote.json', 60],
  ['tiered/found/offline-topic-leaks-segments.json', 60],
  ['tiered/found/reenabled-tiering-leaves-gap.json', 60],
  ['tiered/found/remote-offset-survives-truncation.json', 60],
  ['tiered/found/remote-segment-shadowed.json', 60],
  ['tiered/found/truncation-forgets-remote-log.json', 60],
  ['tiered/measured/tiered-idle-topic.json', 60],
  ['tiered/measured/tiered-leader-killed.json', 60],
  ['tiered/measured/tiered-replica-added-kip-1023.json', 60],
  ['tiered/measured/tiered-replica-added.json', 60],
  ['tiered/measured/tiered-steady-state.json', 60],
  ['tiered/measured/tiered-store-outage.json', 60],
  ['tiered/rules/delayed-upload.json', 60],
  ['tiered/rules/metadata-topic-offline.json', 60],
  ['tiered/rules/one-remote-partition-per-fetch.json', 60],
  ['tiered/rules/open-transaction-delays-upload.json', 60],
  ['tiered/rules/read-only-remote-log.json', 60],
  ['tiered/rules/remote-fetch-quota.json', 60],
  ['tiered/rules/remote-lookup-by-time.json', 60],
  ['tiered/rules/remote-readers-exhausted.json', 60],
  ['tiered/rules/slow-store-starves-consumer.json', 60],
  ['tiered/rules/tiered-single-broker.json', 60],
  ['tiered/rules/tiering-disabled.json', 60],
  ['tiered/rules/upload-quota.json', 60],
  ['tiered/tiered-chaos.json', 60],
  ['tiered/tiered-storage-sizing.json', 60],
  ['transactions/abandoned-again-and-again.json', 120],
  ['transactions/batch-expires-unseen.json', 120],
  ['transactions/batch-from-the-last-transaction.json', 60],
  ['transactions/batch-that-was-given-up.json', 120],
  ['transactions/behind-the-last-record.json', 60],
  ['transactions/clock-set-back.json', 60],
  ['transactions/commit-after-the-timeout.json', 60],
  ['transactions/commit-asked-twice.json', 120],
  ['transactions/commits-and-aborts.json', 120],
  ['transactions/completed-twice.json', 120],
  ['transactions/decision-lost-with-its-coordinator.json', 60],
  ['transactions/exactly-once-under-chaos.json', 240],
  ['transactions/fence-that-is-not-written.json', 60],
  ['transactions/fenced-while-it-was-vouched-for.json', 60],
  ['transactions/fenced-with-the-last-epoch.json', 60],
  ['transactions/given-up-and-written.json', 60],
  ['transactions/goes-on-after-an-abort.json', 120],
  ['transactions/last-epoch-of-a-producer.json', 120],
  ['transactions/late-abort.json', 60],
  ['transactions/late-end.json', 120],
  ['transactions/late-marker.json', 120],
  ['transactions/marker-lost-with-its-leader.json', 120],
  ['transactions/marker-of-a-deposed-coordinator.json', 60],
  ['transactions/marker-that-is-all-that-is-known.json', 120],
  ['transactions/next-before-the-marker.json', 120],
  ['transactions/next-id-of-a-producer.json', 60],
  ['transactions/offsets-of-a-deposed-coordinator.json', 60],
  ['transactions/offsets-of-two-transactions.json', 120],
  ['transactions/partitions-not-written-down.json', 120],
  ['transactions/paused-beyond-its-timeout.json', 120],
  ['transactions/pipeline-killed-at-each-step.json', 120],
  ['transactions/pipeline-under-chaos.json', 240],
  ['transactions/pipeline.json', 120],
  ['transactions/put-out-while-it-was-vouched-for.json', 120],
  ['transactions/put-out-while-it-worked.json', 120],
  ['transactions/reader-at-the-last-stable-offset.json', 120],
  ['transactions/reset-before-the-marker.json', 120],
  ['transactions/stale-coordinator-rejects-commit.json', 60],
  ['transactions/taken-over-before-the-marker.json', 120],
  ['transactions/taken-over.json', 120],
  ['transactions/under-chaos.json', 240],
  ['transactions/vouched-for-too-late.json', 60],
  ['transactions/watermark-that-moves-while-it-is-read.json', 120],
  ['zookeeper/broker-and-controller-crash.json', 120],
  ['zookeeper/chaos.json', 120],
  ['zookeeper/to-kraft.json', 120],
  ['zookeeper/chaos-to-kraft.json', 120],
  ['zookeeper/copied-and-not-said.json', 60],
  ['zookeeper/told-to-nobody.json', 60],
  ['zookeeper/or-kraft.json', 600],
  ['zookeeper/or-kraft-broker-dies.json', 60],
  ['zookeeper/or-kraft-controller-dies.json', 60],
  ['zookeeper/or-kraft-majority-lost.json', 60],
  ['zookeeper/or-kraft-rolling-restart.json', 60],
  ['zookeeper/or-kraft-session-expires.json', 60],
  ['zookeeper/all-back-at-once.json', 60],
  ['zookeeper/answer-that-was-lost.json', 60],
  ['zookeeper/back-at-once.json', 60],
  ['zookeeper/begun-anew-too-soon.json', 60],
  ['zookeeper/called-off.json', 60],
  ['zookeeper/epoch-that-clients-are-not-told.json', 60],
  ['zookeeper/epoch-without-a-log.json', 60],
  ['zookeeper/last-to-know-who-leads.json', 60],
  ['zookeeper/leader-moved-away.json', 60],
  ['zookeeper/moved-again-by-its-former-controller.json', 60],
  ['zookeeper/news-of-a-former-controller.json', 60],
  ['zookeeper/no-way-out.json', 60],
  ['zookeeper/only-copy-is-called-off.json', 60],
  ['zookeeper/placed-on-the-dead.json', 60],
  ['zookeeper/registered-by-a-former-session.json', 60],
  ['zookeeper/said-to-a-former-life.json', 60],
  ['zookeeper/same-epoch-again.json', 60],
  ['zookeeper/stopped-by-an-old-request.json', 60],
  ['zookeeper/told-too-early.json', 60],
  ['zookeeper/written-and-not-heard.json', 60],
  ['zookeeper/deleted-and-there-again.json', 60],
  ['zookeeper/deleted-while-nobody-listened.json', 60],
  ['zookeeper/elected-too-early.json', 60],
  ['zookeeper/gave-up-for-good.json', 60],
  ['zookeeper/left-where-it-was.json', 60],
  ['zookeeper/lost-on-the-way-back.json', 60],
  ['zookeeper/moved-in-the-same-epoch.json', 60],
  ['zookeeper/nobody-to-fetch-from.json', 60],
  ['zookeeper/one-id-for-two-producers.json', 60],
  ['zookeeper/partitions-nobody-was-told-of.json', 60],
  ['zookeeper/refused-by-an-epoch.json', 60],
  ['zookeeper/set-during-the-takeover.json', 60],
  ['zookeeper/shrunk-in-the-same-epoch.json', 60],
  ['zookeeper/tried-once-more.json', 60],
  ['zookeeper/version-of-a-moment-ago.json', 60],
]
  is_quick = row[1] <= 120 and row[0].split('/')[0] not in ['disks', 'share', 'tiered']
  test(row[0], is_quick ? odradek_base : odradek,
    args: ['run', files('../scenarios' / row[0])],
    suite: is_quick ? ['scenario', 'quick'] : 'scenario',
    timeout: row[1],
  )
endforeach

# Scenarios that once showed a bug in the simulator.
test('regressions', odradek,
  args: ['sweep', meson.current_source_dir() / 'regressions', '--seeds', '1', '--keep-going'],
  suite: 'scenario',
)

# The README's first failure holds when its reader has changed a number; how it fails, the README's
# own test compares.
test('first-failure.json', odradek,
  args: ['run', files('../scenarios/first-failure.json'),
    '--set', '/topics/orders/config/min.insync.replicas=2'],
  suite: 'scenario',
  timeout: 60,
)

# This one takes minutes, and is run by hand.
test('or-kraft-hundred-thousand.json', odradek,
  args: ['validate', files('../scenarios/zookeeper/or-kraft-hundred-thousand.json')],
  suite: 'scenario',
  timeout: 60,
)

# Every exhibit of the museum: the judge speaks of the flaw within its seeds, and the fix holds.
test('museum', odradek, args: ['museum', 'run', '--all'], suite: 'museum', timeout: 600)

# So do those that are staged for real clusters: each with its control.
test('museum-found', odradek,
  args: ['museum', 'run', '--seeds', '3', files(
    '../scenarios/found/commits-in-order.json',
    '../scenarios/found/coordinator-loads-what-is-committed.json',
    '../scenarios/found/deposed-coordinator-is-silent.json',
    '../scenarios/found/every-member-has-a-session.json',
    '../scenarios/found/forgotten-member-owns-nothing.json',
    '../scenarios/found/late-commit-is-fenced.json',
    '../scenarios/found/log-start-written-at-once.json',
    '../scenarios/found/proposal-outlives-equal-epoch.json',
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

# What others build upon: the installed header, from within and as pkg-config finds it.
test('library',
  executable('library_tests', files('library/library_test.cpp'),
    link_whole: test_main,
    dependencies: [odradek_dep, doctest_dep],
  ),
  suite: 'library',
  timeout: 60,
  workdir: meson.project_source_root(),
)

test('installed-library', import('python').find_installation(),
  args: [files('tools/installed_library_test.py'), meson.project_build_root(),
    files('../tools/manual/guides/cpp-library.md')],
  depends: [odradek, odradek_library],
  suite: 'library',
  timeout: 120,
)

test('subproject', import('python').find_installation(),
  args: files('library/subproject_test.py'),
  suite: 'library',
  timeout: 120,
)

# What the program is made of, without its main(). Only the suite `java` of it needs Java.
real_tests = executable('real_tests',
  files(
    'real/child_test.cpp',
    'real/client_commands_test.cpp',
    'real/clients_test.cpp',
    'real/cluster_folder_test.cpp',
    'real/tier_checker_test.cpp',
    'real/resource_estimate_test.cpp',
    'real/free_port_test.cpp',
    'real/growing_log_test.cpp',
    'real/isolation_test.cpp',
    'real/journal_test.cpp',
    'real/kafka_home_test.cpp',
    'real/loopback.cpp',
    'real/network_faults_test.cpp',
    'real/unsupported_test.cpp',
    'real/relay_caller_test.cpp',
    'real/relay_lane_test.cpp',
    'real/relays_test.cpp',
    'real/server_files_test.cpp',
    'real/servers_test.cpp',
    'real/side_by_side_test.cpp',
    'real/stage_test.cpp',
    'real/zookeeper_test.cpp',
    'support/heard_clients.cpp',
  ),
  link_with: test_main,
  cpp_args: jumbo_args,
  override_options: ['unity=on', 'unity_size=12'] + test_options,
  dependencies: [all_tools_dep, doctest_dep, with_real ? [] : disabler()],
)
test('real', real_tests,
  args: '--test-suite-exclude=java',
  suite: 'real',
  timeout: 180,
  workdir: meson.project_source_root(),
)
# With ODRADEK_KAFKA=4.4.0, or with a folder that has Kafka in it.
test('real-servers', real_tests,
  args: '--test-suite=java',
  suite: 'java',
  timeout: 900,
  workdir: meson.project_source_root(),
)

# How `tools/test real` counts and what it writes, without a real Kafka.
test('real-agreement', import('python').find_installation(),
  args: files('real/agreement_test.py'),
  suite: 'real',
  timeout: 60,
)

# A sanitized program is unoptimized, because that builds much faster, and runs 150 times slower.
sanitized = get_option('b_sanitize') != 'none'

# Generated scenarios against independent oracles; tests/generated/README.md has the longer runs.
test('generated', import('python').find_installation(),
  args: [files('generated/generated_test.py'), odradek, sanitized ? '--seeds=1..60' : []],
  suite: 'generated',
  timeout: 600,
)

test('generated-features', import('python').find_installation(),
  args: [files('generated/generated_test.py'), odradek, '--features', '--seeds=1..60'],
  suite: 'extensions',
  timeout: 600,
)

test('deployment', import('python').find_installation(),
  args: files('tools/deployment_test.py'),
  depends: odradek,
  env: {'ODRADEK_PROGRAM': odradek.full_path()},
  suite: 'cluster',
  timeout: 300,
)

# The recorded digest of every scenario; the same in every configuration of tools/test.
test('digest', import('python').find_installation(),
  args: [files('digest_test.py'), odradek, meson.project_source_root(),
    sanitized ? '--sample' : []],
  suite: 'digest',
  timeout: 900,
)

# What holds with KRaft holds with ZooKeeper: the whole gallery, of which names would choose some.
test('both-modes', import('python').find_installation(),
  args: [files('both_modes_test.py'), odradek, meson.project_source_root() / 'scenarios'],
  suite: 'scenario',
  timeout: 600,
)

test('links', import('python').find_installation(),
  args: files('links_test.py'),
  suite: 'readme',
)

# The output blocks of these pages are what the program really prints.
test('readme', import('python').find_installation(),
  args: [files('readme_test.py'), odradek, files(
    '../README.md',
    '../tools/manual/tutorial.md',
    '../tools/manual/guides/client-histories.md',
    '../tools/manual/guides/consumer-groups.md',
    '../tools/manual/guides/debug.md',
    '../tools/manual/guides/kafka-tools.md',
    '../tools/manual/guides/log-directories.md',
    '../tools/manual/guides/museum.md',
    '../tools/manual/guides/report.md',
    '../tools/manual/guides/run.md',
    '../tools/manual/guides/share-groups.md',
    '../tools/manual/guides/sweep.md',
    '../tools/manual/guides/test.md',
    '../tools/manual/guides/tiered-storage.md',
  )],
  suite: 'readme',
  timeout: 300,
)

test('course', import('python').find_installation(),
  args: [files('readme_test.py'), odradek, files(
    '../scenarios/course/01-message.md',
    '../scenarios/course/02-replication.md',
    '../scenarios/course/03-acks.md',
    '../scenarios/course/04-idempotence.md',
    '../scenarios/course/05-groups.md',
    '../scenarios/course/06-offsets.md',
    '../scenarios/course/07-once.md',
    '../scenarios/course/08-segments.md',
    '../scenarios/course/09-compaction.md',
    '../scenarios/course/10-durability.md',
    '../scenarios/course/11-performance.md',
    '../scenarios/course/12-kraft.md',
    '../scenarios/course/README.md',
  )],
  suite: 'readme',
  timeout: 300,
)

# Its translations show the same, so they are compared with the English pages, not run.
test('course-translations', import('python').find_installation(),
  args: [files('translations_test.py')],
  suite: 'readme',
)

# The command line, run as its users run it.
foreach name : [
  'check', 'cli', 'completions', 'course', 'explain', 'folder', 'kafka_tools', 'museum', 'new',
  'printed_commands', 'recipes', 'released', 'replay', 'report', 'risk', 'shrink', 'sweep', 'texts',
  'tune', 'causes', 'inputs', 'verdicts', 'reference', 'summary', 'guided_sweep', 'explore',
  'stalled_groups',
]
  test('command-line-' + name, import('python').find_installation(),
    args: [files('tools' / name + '_test.py'), odradek],
    depends: test_backends,
    suite: 'cli',
    timeout: 600,
  )
endforeach

verdict_tests = [
  'accepted_causes_test.py',
  'explore_schedules_test.py',
  'gate_test.py',
  'kafka_rules_test.py',
  'passwords_test.py',
  'recovery_test.py',
  'search_results_test.py',
  'setting_causes_test.py',
]
foreach name : verdict_tests
  test('verdicts-' + name.split('_test')[0], import('python').find_installation(),
    args: [files('verdicts' / name), odradek],
    suite: 'verdicts',
    timeout: 600,
  )
endforeach

extension_tests = [
  'tools/dynamic_config_test.py',
  'storage/disks_test.py',
  'tools/feature_report_test.py',
  'tools/feature_search_test.py',
  'share/share_groups_tool_test.py',
  'share/share_leader_test.py',
  'share/share_results_test.py',
  'storage/tiered_results_test.py',
  'verdicts/stalls_test.py',
]
foreach name : extension_tests
  test(name.split('_test')[0].replace('/', '-'), import('python').find_installation(),
    args: [files(name), odradek],
    suite: 'extensions',
    timeout: 600,
  )
endforeach

test('extensions-agreement-scenarios', odradek,
  args: ['sweep', meson.current_source_dir() / 'real' / 'features', '--seeds', '1', '--keep-going'],
  suite: 'extensions',
)

# `odradek serve`, with the minimal client in tests/serve. tests/clients has the real clients.
serve_tests = [
  'admin_test.py',
  'conformance/compare.py',
  'control_test.py',
  'extensions_test.py',
  'fixture_test.py',
  'fuzz_test.py',
  'groups_test.py',
  'growth_limits_test.py',
  'migration_test.py',
  'records_api_test.py',
  'records_test.py',
  'released_test.py',
  'replay_test.py',
  'request_faults_test.py',
  'restart_test.py',
  'serve_test.py',
  'verdict_groups_test.py',
  'verdict_test.py',
  'verdict_writes_test.py',
]
foreach name : serve_tests
  test('serve-' + name.split('/')[0].split('_test')[0], import('python').find_installation(),
    args: files('serve' / name),
    depends: odradek,
    env: {'ODRADEK_PROGRAM': odradek.full_path()},
    suite: 'serve',
    timeout: 300,
  )
endforeach

test('optimize', import('python').find_installation(),
  args: [files('tools/optimize_test.py'), odradek],
  suite: 'cli',
  timeout: 120,
)

importer_tests = [
  'clients_test.py',
  'compose_test.py',
  'features_test.py',
  'fidelity_test.py',
  'merge_properties_test.py',
  'merge_test.py',
  'mutation_test.py',
  'simulation_test.py',
  'text_test.py',
  'wrapping_test.py',
  'yaml_test.py',
]
if librdkafka_dep.found()
  importer_tests += ['live_test.py', 'round_trip_test.py']
endif
foreach name : importer_tests
  test('importer-' + name.split('_test')[0], import('python').find_installation(),
    args: files('importer' / name),
    depends: odradek,
    env: {'ODRADEK_PROGRAM': odradek.full_path()},
    suite: 'importer',
    timeout: 600,
  )
endforeach

program_tests = [
  'analysis_test.py',
  'chaos_profile_test.py',
  'command_test.py',
  'flows_test.py',
  'lifecycle_test.py',
  'progress_test.py',
  'real_time_test.py',
  'runner_test.py',
  'template_test.py',
]
foreach name : program_tests
  test('programs-' + name.split('_test')[0], import('python').find_installation(),
    args: files('programs' / name),
    depends: odradek,
    env: {'ODRADEK_PROGRAM': odradek.full_path(),
      'ODRADEK_VIRTUAL_TIME': with_virtual_time.to_string()},
    suite: 'programs',
    timeout: 600,
  )
endforeach

if with_virtual_time
  test('supervisor',
    executable('supervisor_tests', 'supervisor/supervisor_test.cpp',
      cpp_args: '-DSUPERVISOR_PROBES="@0@/supervisor/probes.py"'.format(meson.current_source_dir()),
      link_whole: test_main,
      link_with: supervisor_libs,
      dependencies: [sim_dep, threads_dep, doctest_dep],
      override_options: test_options,
    ),
    suite: 'programs',
    timeout: 300,
  )
endif

test('wire',
  executable('wire_tests', 'model/serving/client_batch_test.cpp', 'model/serving/codec_test.cpp', wire_messages[0],
    link_whole: test_main,
    link_with: wire_libs + [model_describe_lib],
    dependencies: [model_dep, doctest_dep],
    override_options: test_options,
  ),
  suite: 'serve',
  timeout: 120,
)

test('launcher', import('python').find_installation(),
  args: files('tools/launcher_test.py'),
  suite: 'cli',
  timeout: 60,
)

test('manual-reference', import('python').find_installation(),
  args: [files('../tools/manual/generate.py'), odradek, '--check'],
  suite: 'readme',
  timeout: 120,
)

test('components', import('python').find_installation(),
  args: [files('tools/components_test.py'), odradek],
  depends: partial_programs,
  suite: 'cli',
  timeout: 120,
)

test('ci', import('python').find_installation(),
  args: files('tools/ci_test.py'),
  suite: 'tidy',
  timeout: 60,
)

test('lint', import('python').find_installation(),
  args: files('tools/lint_test.py'),
  suite: 'tidy',
  timeout: 300,
)

# Runs over real files and over a library; also of killed ones.
test('command-line-storage', import('python').find_installation(),
  args: [files('tools/storage_test.py'), odradek] + (lmdb_found ? [lmdb_backend] : []),
  suite: 'cli',
  timeout: 600,
)

test('command-line-long-runs', import('python').find_installation(),
  args: [files('tools/long_runs_test.py'), odradek],
  suite: 'cli',
  timeout: 600,
)

# A real cluster goes on where a run has ended. Needs Java, and Kafka's jars in the folder that
# ODRADEK_KAFKA names: `meson test --suite java`; without them it is skipped.
test('real-kafka', import('python').find_installation(),
  args: [files('tools/real_kafka_test.py'), odradek],
  suite: 'java',
  is_parallel: false,
  timeout: 900,
)

# The same digest on every backend; tests/backends_test.py takes any scenarios.
test('backends', import('python').find_installation(),
  args: [files('backends_test.py'), odradek, lmdb_found ? lmdb_backend.full_path() : 'none',
    files(
      '../scenarios/chaos/everything-at-once.json',
      '../scenarios/directories/log-directory-failure.json',
      '../scenarios/kraft/snapshots-and-power-losses.json',
      '../scenarios/replication/power-loss-of-all-replicas.json',
      '../scenarios/replication/truncation-designs.json',
      '../scenarios/storage/bit-rot.json',
      '../scenarios/storage/compaction-with-tombstones.json',
      '../scenarios/storage/disk-full-in-the-middle-of-a-batch.json',
      '../scenarios/storage/failed-flush-and-its-aftermath.json',
      '../scenarios/storage/lying-flush.json',
      '../scenarios/storage/new-segment-without-a-name.json',
      '../scenarios/storage/segments-and-power-losses.json',
    )],
  depends: test_backends,
  suite: 'cli',
  timeout: 600,
)

# The schema against the decoder; skipped where Python has no jsonschema.
python = import('python').find_installation('python3', modules: ['jsonschema'], required: false)
if python.found()
  test('schema', python,
    args: [
      files('schema_test.py'),
      executable('print_schema', files('print_schema.cpp'), dependencies: model_dep),
    ],
    suite: 'model', timeout: 120, workdir: meson.project_source_root())
else
  test('schema', find_program('sh'), args: ['-c', 'exit 77'], suite: 'model')
endif

# Kafka's files against a reader that nobody here wrote; skipped where Python has no kafka-python.
python_kafka = import('python').find_installation('python3',
  modules: ['kafka', 'lz4.frame', 'snappy', 'zstandard'], required: false)
# The system's Python need not be the first on PATH.
if not python_kafka.found()
  python_kafka = import('python').find_installation('/usr/bin/python3',
    modules: ['kafka', 'lz4.frame', 'snappy', 'zstandard'], required: false)
endif
if python_kafka.found()
  test('independent-reader', python_kafka,
    args: [
      files('model/base/record_bytes/independent_reader_test.py'),
      executable('write_batches',
        files('model/base/record_bytes/made_batches.cpp', 'model/base/record_bytes/write_batches.cpp'),
        dependencies: model_dep,
      ),
      odradek,
    ],
    suite: 'record_bytes', timeout: 120)
else
  test('independent-reader', find_program('sh'), args: ['-c', 'exit 77'], suite: 'record_bytes')
endif

# What the fuzzer of the readers has kept; tests/fuzz/README.md says how to look for more.
# name, sources, folder of what was kept, how many changes of each file are tried, suite,
# further libraries
foreach row : [
  ['bytes', files('fuzz/read_bytes.cpp'), 'corpus', '20', 'record_bytes', []],
  ['texts', files('fuzz/read_texts.cpp'), 'texts', '200', 'model', []],
  ['requests', files('fuzz/read_requests.cpp'), 'requests', '1000', 'serve',
    wire_libs + [model_describe_lib]],
]
  test('fuzz-' + row[2],
    executable('replay_' + row[0], row[1], files('fuzz/replay_corpus.cpp'),
      link_with: row[5],
      dependencies: model_dep),
    args: [meson.current_source_dir() / 'fuzz' / row[2], row[3]],
    suite: row[4], timeout: 60)
  if get_option('fuzz')
    executable('fuzz_read_' + row[0], row[1],
      cpp_args: '-fsanitize=fuzzer',
      link_with: row[5],
      dependencies: model_dep,
      link_args: '-fsanitize=fuzzer')
  endif
endforeach
