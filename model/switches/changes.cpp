// Switches of what Kafka came to do otherwise from one release to the next, and was no flaw before.
#include "model/switches/table.h"

namespace odradek::kafka {

namespace {

void add_controller_changes(std::vector<Switch>& switches)
{
    switches.push_back(row<&ProtocolSwitches::controller_looks_at_the_beat>(
        {.name = "controller-looks-at-the-beat",
         .doc = "When the controller looks by itself for brokers that are silent, for partitions "
                "that nobody leads and for those that their first replica does not lead.",
         .source = "Kafka 4.0",
         .read_in = "PeriodicTaskControlManager.reschedule",
         .since = {4, 0},
         .off = "when a session is over; and so long after the first such partition has appeared",
         .on = "from taking over on, every eighth of a session, every 5 minutes and every "
               "leader.imbalance.check.interval.seconds",
         .judge = "nobody: it is no flaw"}));
    switches.push_back(row<&ProtocolSwitches::session_of_each_life>(
        {.name = "session-of-each-life",
         .doc = "Whether a broker that has stopped in order, or is fenced, still has a session.",
         .source = "Kafka 4.0",
         .read_in = "BrokerHeartbeatTracker.hasValidSession",
         .since = {4, 0},
         .off = "it has none: started again it is registered at once",
         .on = "it has, from its last heartbeat on: started again it is refused with "
               "DUPLICATE_BROKER_REGISTRATION until that is over",
         .judge = "nobody: it is no flaw"}));
    switches.push_back(row<&ProtocolSwitches::heartbeat_interval_after_failure>(
        {.name = "heartbeat-interval-after-failure",
         .doc = "When a broker tries again whose registration or heartbeat has failed.",
         .source = "Kafka 4.0",
         .read_in = "BrokerLifecycleManager.scheduleNextCommunicationAfterFailure",
         .since = {4, 0},
         .off = "after 100 ms, and twice as late after each further failure, up to a session",
         .on = "after broker.heartbeat.interval.ms",
         .judge = "nobody: it is no flaw"}));
}

void add_producer_changes(std::vector<Switch>& switches)
{
    switches.push_back(row<&ProtocolSwitches::producer_ids_in_log>(
        {.name = "producer-ids-in-log",
         .doc = "Whether the log of transactions has the id that a producer had before, and the "
                "one it has next when the epochs of its own are used up.",
         .source = "Kafka 4.3",
         .read_in = "TransactionLog.valueToBytes",
         .since = {4, 3},
         .off = "a coordinator that takes over does not know them",
         .on = "it reads them (from transaction.version 1 on)",
         .judge =
             "a producer is refused with the id that it was told: fenced-for-a-reason speaks"}));
    switches.push_back(row<&ProtocolSwitches::concurrent_transactions_told>(
        {.name = "concurrent-transactions-told",
         .doc = "What a producer under transaction.version 2 is told whose last transaction is "
                "still ending when it sends for the next.",
         .source = "Kafka 4.0",
         .read_in = "ReplicaManager.handleProduceAppend",
         .since = {4, 0},
         .off = "NOT_ENOUGH_REPLICAS",
         .on = "CONCURRENT_TRANSACTIONS",
         .judge = "nobody: it tries again in either case"}));
    switches.push_back(row<&ProtocolSwitches::produce_by_topic_id>(
        {.name = "produce-by-topic-id",
         .doc = "How a producer names the topic that it writes to.",
         .source = "KIP-516",
         .read_in = "KafkaApis.handleProduceRequest",
         .since = {4, 1},
         .off = "by its name; for one that is gone it is told UNKNOWN_TOPIC_OR_PARTITION",
         .on = "by its id; for one that is gone it is told UNKNOWN_TOPIC_ID",
         .judge = "nobody: it asks for metadata in either case"}));
}

void add_server_changes(std::vector<Switch>& switches)
{
    switches.push_back(row<&ProtocolSwitches::reassignment_waits_for_added_only>(
        {.name = "reassignment-waits-for-added-only",
         .doc = "The replicas that must be in sync before a reassignment completes.",
         .source = "KAFKA-19975",
         .read_in = "PartitionReassignmentReplicas.maybeCompleteReassignment",
         .since = {4, 3},
         .off = "all target replicas",
         .on = "the added replicas; all target replicas only if the replication factor decreases",
         .judge = "nobody: it is no flaw"}));
    switches.push_back(row<&ProtocolSwitches::quota_removal_stops_metering>(
        {.name = "quota-removal-stops-metering",
         .doc =
             "Whether a broker still measures clients after the last quota of a type is deleted.",
         .source = "Kafka 4.2",
         .read_in = "ClientQuotaManager.updateQuotaTypes",
         .since = {4, 2},
         .off = "it does until it restarts, so a new quota counts earlier traffic",
         .on = "it does not",
         .judge = "nobody: it is no flaw"}));
    switches.push_back(row<&ProtocolSwitches::begin_epoch_skips_active_voters>(
        {.name = "begin-epoch-skips-active-voters",
         .doc = "The voters to which the quorum leader repeats BeginQuorumEpoch.",
         .source = "Kafka 4.2",
         .read_in = "LeaderState.needToSendBeginQuorumRequests",
         .since = {4, 2},
         .off = "all voters",
         .on = "voters that have not fetched for half of controller.quorum.fetch.timeout.ms",
         .judge = "nobody: it is no flaw"}));
    switches.push_back(row<&ProtocolSwitches::observer_retries_leader>(
        {.name = "observer-retries-leader",
         .doc = "Where an observer fetches metadata after its fetch timeout has expired.",
         .source = "Kafka 4.2",
         .read_in = "KafkaRaftClient.pollFollowerAsObserver",
         .since = {4, 2},
         .off = "from any bootstrap server",
         .on = "from the last known leader, and from a bootstrap server after each failed request",
         .judge = "nobody: it is no flaw"}));
}

void add_group_changes(std::vector<Switch>& switches)
{
    switches.push_back(row<&ProtocolSwitches::classic_join_needs_migration>(
        {.name = "classic-join-needs-migration",
         .doc = "Whether a classic member can join a non-empty KIP-848 group with "
                "group.consumer.migration.policy=disabled.",
         .source = "Kafka 4.3",
         .read_in = "GroupMetadataManager.throwIfClassicMemberCannotJoinConsumerGroup",
         .since = {4, 3},
         .off = "it can",
         .on = "the join fails with INCONSISTENT_GROUP_PROTOCOL",
         .judge = "nobody: it is no flaw"}));
    switches.push_back(row<&ProtocolSwitches::revocation_starts_in_poll>(
        {.name = "revocation-starts-in-poll",
         .doc = "When a KIP-848 member without auto-commit starts to revoke partitions.",
         .source = "Kafka 4.3",
         .read_in = "AbstractMembershipManager.maybeReconcile",
         .since = {4, 3},
         .off = "when the new assignment arrives",
         .on = "in the next poll()",
         .judge = "nobody: it is no flaw"}));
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
