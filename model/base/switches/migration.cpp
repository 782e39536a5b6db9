// Switches for the migration from ZooKeeper to KRaft (KIP-866): the controller takeover, the
// metadata copy, dual writes, and the requests to brokers in ZooKeeper mode.
#include "model/base/switches/rules/migration.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

namespace {

void add_copy_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::next_producer_ids_copied,
        {.name = "next-producer-ids-copied",
         .doc = "The next producer id that a migration copies from ZooKeeper to the metadata log.",
         .source = "KAFKA-15552",
         .read_in = "ZkMigrationClient.migrateProducerId",
         .off = "allocation resumes at the start of the last allocated block, which a broker is "
                "still using",
         .on = "allocation resumes after the last allocated block",
         .judge = "lost-write: two producers get the same id, and batches from the second are "
                  "discarded as retries from the first"}));
    switches.push_back(row(
        rule::deleted_topics_not_copied,
        {.name = "deleted-topics-not-copied",
         .doc = "Whether a migration copies topics that are pending deletion to the metadata log.",
         .source = "KAFKA-15605",
         .read_in = "ZkTopicMigrationClient.iterateTopics",
         .off = "the topics are copied and never deleted",
         .on = "the topics are skipped and their deletion is completed",
         .judge = "deleted-topic-gone: the deletion never completes"}));
    switches.push_back(
        row(rule::changes_refused_in_takeover,
            {.name = "changes-refused-in-takeover",
             .doc = "Whether a broker writes configuration changes to ZooKeeper after a KRaft "
                    "controller has taken over but before it has contacted the broker.",
             .source = "KAFKA-16539",
             .read_in = "KafkaZkClient.setOrCreateEntityConfigs",
             .off = "the broker writes the change after the metadata was copied, so the change is "
                    "missing from the metadata log and is later reverted in ZooKeeper",
             .on = "the broker rejects the change, and the client retries",
             .judge = "produce.records.failed: a limit that was raised reverts to its old value"}));
}

void add_driver_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::new_driver_compares_zookeeper,
        {.name = "new-driver-compares-zookeeper",
         .doc = "How a new KRaft controller handles changes that its predecessor had not yet "
                "written to ZooKeeper.",
         .source = "KAFKA-15010",
         .read_in = "KRaftMigrationDriver.SyncKRaftMetadataEvent",
         .off = "the controller skips the missing changes and writes only new ones",
         .on = "the controller compares ZooKeeper with the metadata log and writes the missing "
               "changes",
         .judge = "unseen: after a rollback to ZooKeeper, a topic and its acknowledged records are "
                  "missing"}));
    switches.push_back(row(
        rule::new_driver_writes_first,
        {.name = "new-driver-writes-first",
         .doc = "How a new KRaft controller obtains the version of the /migration znode, on which "
                "all its writes are conditional.",
         .source = "KAFKA-16171, KAFKA-16667",
         .read_in = "KafkaZkClient.tryRegisterKRaftControllerAsActiveController",
         .off = "the controller reads the version while its predecessor can still change it; all "
                "later writes can then fail, and brokers receive no updates",
         .on = "the controller fences its predecessor, then writes /migration unconditionally",
         .judge =
             "metadata-cache-agrees: brokers in ZooKeeper mode do not learn of leader elections"}));
    switches.push_back(row(
        rule::driver_survives_errors,
        {.name = "driver-survives-errors",
         .doc =
             "How the migration driver handles an expired ZooKeeper session or a rejected write.",
         .source = "KAFKA-16563",
         .read_in = "KRaftMigrationDriver.PollEvent",
         .off = "the driver abandons the operation and stops polling",
         .on = "the driver retries",
         .judge = "controller-present is not reached: an inactive controller owns /controller"}));
    switches.push_back(row(
        rule::early_leadership_counts,
        {.name = "early-leadership-counts",
         .doc = "How the migration driver handles a controller election that occurs before it has "
                "read /migration.",
         .source = "KAFKA-17506",
         .read_in = "KRaftMigrationDriver.RecoverMigrationStateFromZKEvent",
         .off = "the driver reads /migration and stays inactive until the next election",
         .on = "the driver reads /migration first, then processes the election",
         .judge = "metadata-cache-agrees: brokers in ZooKeeper mode receive no updates from the "
                  "controller"}));
}

void add_propagation_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::quorum_tells_brokers_first,
        {.name = "quorum-tells-brokers-first",
         .doc = "Which request a KRaft controller sends first to a broker in ZooKeeper mode.",
         .source = "KAFKA-14656",
         .read_in = "MigrationPropagator.sendRPCsToBrokersFromMetadataDelta",
         .off = "LeaderAndIsr comes first, so the broker does not know the leaders' addresses and "
                "does not fetch",
         .on = "UpdateMetadata with the live brokers comes first",
         .judge = "isr-full is not reached: the broker never joins an ISR"}));
    switches.push_back(row(
        rule::added_partitions_told,
        {.name = "added-partitions-told",
         .doc = "Whether a KRaft controller notifies brokers in ZooKeeper mode of partitions added "
                "to a topic.",
         .source = "KAFKA-15149",
         .read_in = "KRaftMigrationZkWriter.handleTopicsDelta",
         .off = "the new partitions are written to ZooKeeper but not sent to the brokers",
         .on = "the new partitions are sent to the brokers like any other change",
         .judge = "metadata-cache-agrees: the leader of a new partition does not know that the "
                  "partition exists"}));
    switches.push_back(row(
        rule::replaced_replicas_deleted,
        {.name = "replaced-replicas-deleted",
         .doc = "Whether a broker in ZooKeeper mode deletes a replica that was reassigned to "
                "another broker.",
         .source = "KAFKA-16120",
         .read_in = "MigrationPropagator.sendRPCsToBrokersFromMetadataDelta",
         .off = "the broker stops the replica but keeps its log",
         .on = "the broker deletes the replica",
         .judge = "isr-full is not reached: the leftover log conflicts with a later topic of the "
                  "same name"}));
    switches.push_back(row(
        rule::shrink_raises_epoch_in_migration,
        {.name = "shrink-raises-epoch-in-migration",
         .doc = "Whether an ISR shrink bumps the leader epoch while brokers are in ZooKeeper mode. "
                "Outside a migration, it does not since metadata.version 3.6.",
         .source = "KAFKA-15109",
         .read_in = "PartitionChangeBuilder.triggerLeaderEpochBumpForIsrShrinkIfNeeded",
         .off = "the leader epoch stays the same, so brokers in ZooKeeper mode ignore the update",
         .on = "the leader epoch is bumped",
         .judge = "isr-full is not reached: the leader's ISR still contains a follower that the "
                  "controller has removed"}));
    switches.push_back(row(
        rule::quorum_obeyed_in_same_epoch,
        {.name = "quorum-obeyed-in-same-epoch",
         .doc = "Whether a broker in ZooKeeper mode applies a LeaderAndIsr request from a KRaft "
                "controller if the leader epoch is unchanged. KRaft does not bump the epoch for "
                "every change.",
         .source = "KAFKA-16121",
         .read_in = "ReplicaManager.becomeLeaderOrFollower",
         .off = "the broker applies the request only if the leader epoch is higher",
         .on = "the broker also applies the request if the leader epoch is equal",
         .judge = "reassignments-complete is not reached: the leader does not learn of the new "
                  "replica"}));
    switches.push_back(row(
        rule::full_requests_remove,
        {.name = "full-requests-remove",
         .doc = "How a broker in ZooKeeper mode handles topics that are missing from a KRaft "
                "controller's full metadata update.",
         .source = "KAFKA-15799, KAFKA-15605",
         .read_in = "ZkMetadataCache.updateMetadata",
         .off = "the broker keeps the topics, so it misses deletions that the previous controller "
                "did not send",
         .on = "the broker removes the topics and their replicas",
         .judge = "isr-full is not reached: the leftover log conflicts with a later topic of the "
                  "same name"}));
}

}  // namespace

void add_migration_switches(std::vector<Switch>& switches)
{
    add_copy_switches(switches);
    add_driver_switches(switches);
    add_propagation_switches(switches);
}

}  // namespace odradek::kafka
