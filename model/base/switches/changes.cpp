// Switches for behaviour changes between Kafka releases that are not bug fixes.
#include "model/base/switches/rules/changes.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

namespace {

void add_controller_changes(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::controller_looks_at_the_beat,
        {.name = "controller-looks-at-the-beat",
         .doc = "When the controller checks for expired broker sessions, leaderless partitions and "
                "leader imbalance.",
         .source = "Kafka 4.0",
         .read_in = "PeriodicTaskControlManager.reschedule",
         .since = {4, 0},
         .off = "the controller checks a session when it expires, and checks partitions one "
                "interval after the first one becomes leaderless or imbalanced",
         .on = "the active controller checks sessions every eighth of the session timeout, "
               "leaderless partitions every 5 minutes, and imbalance every "
               "leader.imbalance.check.interval.seconds",
         .judge = "none: neither behavior is a bug"}));
    switches.push_back(row(
        rule::session_of_each_life,
        {.name = "session-of-each-life",
         .doc = "Whether a broker's session remains valid after the broker is fenced or completes "
                "a controlled shutdown.",
         .source = "Kafka 4.0",
         .read_in = "BrokerHeartbeatTracker.hasValidSession",
         .since = {4, 0},
         .off = "the session ends, so the restarted broker can register immediately",
         .on = "the restarted broker receives DUPLICATE_BROKER_REGISTRATION until the session "
               "timeout has passed since its last heartbeat",
         .judge = "none: neither behavior is a bug"}));
    switches.push_back(row(
        rule::heartbeat_interval_after_failure,
        {.name = "heartbeat-interval-after-failure",
         .doc = "When a broker retries a failed registration or heartbeat.",
         .source = "Kafka 4.0",
         .read_in = "BrokerLifecycleManager.scheduleNextCommunicationAfterFailure",
         .since = {4, 0},
         .off =
             "the broker retries with exponential backoff, from 100 ms up to the session timeout",
         .on = "the broker retries after broker.heartbeat.interval.ms",
         .judge = "none: neither behavior is a bug"}));
}

void add_producer_changes(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::producer_ids_in_log,
        {.name = "producer-ids-in-log",
         .doc = "Whether the transaction log stores the previous and next producer id of a "
                "producer that has exhausted its epochs.",
         .source = "Kafka 4.3",
         .read_in = "TransactionLog.valueToBytes",
         .since = {4, 3},
         .off = "both ids are lost when the coordinator fails over",
         .on = "a new coordinator loads both ids from the log (transaction.version 1 or later)",
         .judge = "fenced-for-a-reason: the coordinator rejects the producer id that the producer "
                  "was assigned"}));
    switches.push_back(
        row(rule::concurrent_transactions_told,
            {.name = "concurrent-transactions-told",
             .doc = "The error for a produce request that arrives while the producer's previous "
                    "transaction is still completing (transaction.version 2).",
             .source = "Kafka 4.0",
             .read_in = "ReplicaManager.handleProduceAppend",
             .since = {4, 0},
             .off = "the leader returns NOT_ENOUGH_REPLICAS",
             .on = "the leader returns CONCURRENT_TRANSACTIONS",
             .judge = "none: the producer retries in both cases"}));
    switches.push_back(row(
        rule::produce_by_topic_id,
        {.name = "produce-by-topic-id",
         .doc = "How a produce request identifies its topic.",
         .source = "KIP-516",
         .read_in = "KafkaApis.handleProduceRequest",
         .since = {4, 1},
         .off = "the request uses the topic name, and fails with UNKNOWN_TOPIC_OR_PARTITION if the "
                "topic was deleted",
         .on = "the request uses the topic id, and fails with UNKNOWN_TOPIC_ID if the topic was "
               "deleted",
         .judge = "none: the producer refreshes its metadata in both cases"}));
}

void add_server_changes(std::vector<Switch>& switches)
{
    switches.push_back(
        row(rule::reassignment_waits_for_added_only,
            {.name = "reassignment-waits-for-added-only",
             .doc = "The replicas that must be in sync before a reassignment completes.",
             .source = "KAFKA-19975",
             .read_in = "PartitionReassignmentReplicas.maybeCompleteReassignment",
             .since = {4, 3},
             .off = "all target replicas must be in sync",
             .on = "the added replicas must be in sync, or all target replicas if the replication "
                   "factor decreases",
             .judge = "none: neither behavior is a bug"}));
    switches.push_back(row(
        rule::index_files_fsynced,
        {.name = "index-files-fsynced",
         .doc =
             "The number of fsync calls that an append waits for when it reaches flush.messages.",
         .source = "Kafka 4.4",
         .read_in = "AbstractIndex.flush",
         .since = {4, 4},
         .off = "one, for the segment",
         .on = "three in a row, for the segment, its offset index and its time index",
         .judge = "none: neither behavior is a bug"}));
    switches.push_back(row(
        rule::quota_removal_stops_metering,
        {.name = "quota-removal-stops-metering",
         .doc = "Whether a broker keeps measuring client traffic after the last quota of a type is "
                "deleted.",
         .source = "Kafka 4.2",
         .read_in = "ClientQuotaManager.updateQuotaTypes",
         .since = {4, 2},
         .off =
             "the broker keeps measuring until it restarts, so a new quota counts earlier traffic",
         .on = "the broker stops measuring",
         .judge = "none: neither behavior is a bug"}));
    switches.push_back(
        row(rule::begin_epoch_skips_active_voters,
            {.name = "begin-epoch-skips-active-voters",
             .doc = "The voters to which the quorum leader resends BeginQuorumEpoch.",
             .source = "Kafka 4.2",
             .read_in = "LeaderState.needToSendBeginQuorumRequests",
             .since = {4, 2},
             .off = "the leader resends the request to all voters",
             .on = "the leader resends the request to voters that have not fetched for half of "
                   "controller.quorum.fetch.timeout.ms",
             .judge = "none: neither behavior is a bug"}));
    switches.push_back(row(
        rule::observer_retries_leader,
        {.name = "observer-retries-leader",
         .doc = "Where an observer fetches metadata after its fetch timeout has expired.",
         .source = "Kafka 4.2",
         .read_in = "KafkaRaftClient.pollFollowerAsObserver",
         .since = {4, 2},
         .off = "the observer fetches from any bootstrap server",
         .on = "the observer fetches from the last known leader, and from a bootstrap server after "
               "each failed request",
         .judge = "none: neither behavior is a bug"}));
}

void add_group_changes(std::vector<Switch>& switches)
{
    switches.push_back(
        row(rule::classic_join_needs_migration,
            {.name = "classic-join-needs-migration",
             .doc = "Whether a classic member can join a non-empty KIP-848 group with "
                    "group.consumer.migration.policy=disabled.",
             .source = "Kafka 4.3",
             .read_in = "GroupMetadataManager.throwIfClassicMemberCannotJoinConsumerGroup",
             .since = {4, 3},
             .off = "the join succeeds",
             .on = "the join fails with INCONSISTENT_GROUP_PROTOCOL",
             .judge = "none: neither behavior is a bug"}));
    switches.push_back(
        row(rule::revocation_starts_in_poll,
            {.name = "revocation-starts-in-poll",
             .doc = "When a KIP-848 member without auto-commit starts to revoke partitions.",
             .source = "Kafka 4.3",
             .read_in = "AbstractMembershipManager.maybeReconcile",
             .since = {4, 3},
             .off = "revocation starts when the new assignment arrives",
             .on = "revocation starts in the next poll()",
             .judge = "none: neither behavior is a bug"}));
}

}  // namespace

void add_changes(std::vector<Switch>& switches)
{
    add_controller_changes(switches);
    add_producer_changes(switches);
    add_server_changes(switches);
    add_group_changes(switches);
}

}  // namespace odradek::kafka
