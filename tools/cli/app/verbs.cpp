#include "tools/cli/commands/verbs.h"

namespace odradek::cli {

namespace {

constexpr bool base = true;
constexpr bool complete = ODRADEK_COMPLETE;

// A command that is not linked still has its name and summary, for the help.
template <bool IsLinked, Verb (*Make)()>
Verb command(char const* name, char const* summary)
{
    Verb verb([](Options&) { return Verb::Deed{}; });
    if constexpr (IsLinked)
        verb = Make();
    verb.name = name;
    verb.doc = summary;
    verb.is_linked = IsLinked;
    return verb;
}

}  // namespace

std::vector<Verb> verbs()
{
    return {
        command<base, run_verb>("run", "Run a scenario and check its invariants."),
        command<complete, test_verb>("test", "Test your own program under seeded faults."),
        command<complete, serve_verb>("serve", "Serve a simulated cluster to real Kafka clients."),
        command<complete, ctl_verb>("ctl", "Inspect a served cluster and inject faults."),
        command<complete, new_verb>("new", "Generate a scenario, or import your cluster."),
        command<complete, sweep_verb>("sweep", "Run many seeds and scenarios on all cores."),
        command<complete, merge_verb>("merge", "Combine the results of a sharded sweep."),
        command<complete, tune_verb>("tune", "Compare throughput and latency across settings."),
        command<complete, risk_verb>("risk", "Estimate the risk of data loss and outages."),
        command<complete, explore_verb>("explore", "Find the fewest faults that break a cluster."),
        command<complete, replay_verb>("replay", "Repeat a saved run, exactly or with a change."),
        command<complete, diff_verb>("diff", "Find the first event where two runs diverge."),
        command<complete, debug_verb>("debug", "Step forward and backward through a run."),
        command<complete, shrink_verb>("shrink", "Reduce a failure to a minimal scenario."),
        command<complete, explain_verb>(
            "explain", "Explain the cause of a violation step by step, or trace one record."),
        command<complete, museum_verb>("museum", "List and reproduce known Kafka bugs."),
        command<base, examples_verb>("examples", "List, show or copy the built-in scenarios."),
        command<complete, course_verb>("course", "Open interactive lessons on Kafka internals."),
        command<complete, check_verb>("check", "Check a client history for anomalies."),
        command<base, storage_verb>("storage", "Verify the files written by --backend posix."),
        command<base, validate_verb>("validate",
                                     "Check scenarios for errors without running them."),
        command<base, schema_verb>("schema", "Print the JSON schema of scenario files."),
        command<base, configs_verb>("configs", "List Kafka's configuration keys and defaults."),
        command<base, invariants_verb>("invariants", "List and explain the invariants."),
        command<base, switches_verb>("switches", "List the protocol rules a scenario can change."),
        command<complete, kafka_topics_verb>("kafka-topics",
                                             "List or describe topics in a saved run."),
        command<complete, kafka_consumer_groups_verb>(
            "kafka-consumer-groups", "Describe consumer groups and lag in a saved run."),
        command<complete, kafka_share_groups_verb>("kafka-share-groups",
                                                   "Describe share groups and lag in a saved run."),
        command<complete, kafka_configs_verb>("kafka-configs",
                                              "Describe configurations and quotas in a saved run."),
        command<complete, kafka_features_verb>("kafka-features",
                                               "Describe feature levels in a saved run."),
        command<complete, kafka_metadata_quorum_verb>("kafka-metadata-quorum",
                                                      "Describe the KRaft quorum in a saved run."),
        command<complete, kafka_leader_election_verb>("kafka-leader-election",
                                                      "Simulate a leader election in a saved run."),
        command<complete, kafka_reassign_partitions_verb>(
            "kafka-reassign-partitions", "Inspect or simulate reassignments in a saved run."),
        command<complete, kafka_get_offsets_verb>("kafka-get-offsets",
                                                  "Look up partition offsets in a saved run."),
        command<complete, kafka_delete_records_verb>("kafka-delete-records",
                                                     "Simulate deleting records in a saved run."),
        command<complete, kafka_log_dirs_verb>("kafka-log-dirs",
                                               "Describe broker log directories in a saved run."),
        command<complete, kafka_transactions_verb>("kafka-transactions",
                                                   "Inspect transactions in a saved run."),
        command<complete, kafka_dump_log_verb>("kafka-dump-log",
                                               "Dump log segments and index files."),
        command<complete, kafka_producer_perf_test_verb>(
            "kafka-producer-perf-test", "Benchmark a producer on a simulated cluster."),
        command<complete, kafka_consumer_perf_test_verb>(
            "kafka-consumer-perf-test", "Benchmark a consumer on a simulated cluster."),
        command<complete, completions_verb>("completions", "Print a shell completion script."),
        command<base, help_verb>("help", "Show help for a command."),
    };
}

}  // namespace odradek::cli
