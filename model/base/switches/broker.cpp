// Switches of what a broker does beside replication: reads from followers, log directories, start
// and stop.
#include "model/base/switches/rules/broker.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_broker_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::preferred_replica_in_isr,
        {.name = "preferred-replica-in-isr",
         .doc = "Whether a preferred read replica must be in the ISR.",
         .source = "KAFKA-14372",
         .read_in = "ReplicaManager.findPreferredReadReplica",
         .off = "the leader redirects a consumer to any replica in its rack that has the offset, "
                "however far that replica lags",
         .on = "the leader redirects a consumer to an in-sync replica in its rack, or otherwise "
               "serves the fetch itself",
         .judge = "consumer lag does not reach zero: a consumer reads from an isolated follower "
                  "and receives no new records until metadata.max.age.ms expires"}));
    switches.push_back(row(
        rule::preferred_replica_unfenced,
        {.name = "preferred-replica-unfenced",
         .doc = "Whether a preferred read replica must be on an unfenced broker.",
         .source = "KAFKA-15390",
         .read_in = "KRaftMetadataCache.getPartitionReplicaEndpoints",
         .off = "the leader can redirect a consumer to a fenced broker",
         .on = "the leader never redirects a consumer to a fenced broker",
         .judge = "consumer lag does not reach zero: a consumer reads from a broker that cannot "
                  "reach the controller"}));
    switches.push_back(row(
        rule::no_recreate_while_dir_offline,
        {.name = "no-recreate-while-dir-offline",
         .doc = "Whether a broker recreates a missing replica while one of its log directories is "
                "offline.",
         .source = "KAFKA-16234",
         .read_in = "LogManager.getOrCreateLog",
         .off = "the broker recreates the replica with an empty log in an online directory",
         .on = "the broker does not recreate a replica that may be in the offline directory",
         .judge = "leader-has-committed, unseen: the last in-sync replica restarts with an empty "
                  "log and becomes leader"}));
    switches.push_back(row(
        rule::clean_marker_needs_loaded_logs,
        {.name = "clean-marker-needs-loaded-logs",
         .doc = "Whether a broker records a clean shutdown for logs that it never loaded.",
         .source = "KAFKA-15375",
         .read_in = "LogManager.shutdown",
         .off = "the broker writes the clean-shutdown file to every log directory",
         .on = "the broker writes the clean-shutdown file only to directories whose logs it has "
               "loaded since startup, and leaves the others unchanged",
         .judge = "unseen: the broker accepts a partially written batch, and recovery after the "
                  "next crash discards the flushed records that follow it"}));
    switches.push_back(row(
        rule::clean_marker_needs_flushed_logs,
        {.name = "clean-marker-needs-flushed-logs",
         .doc = "Whether a broker waits for its logs to be flushed successfully before it records "
                "a clean shutdown.",
         .source = "KAFKA-10723, KAFKA-19221",
         .read_in = "LogManager.waitForAllToComplete",
         .off = "the broker writes the clean-shutdown file regardless of the result of the flushes",
         .on = "the broker writes the clean-shutdown file only after every flush has succeeded",
         .judge = "leader-has-committed, unseen: a broker that lost records stays in the ISR and "
                  "becomes leader"}));
    switches.push_back(row(
        rule::deletes_where_nothing_cleans,
        {.name = "deletes-where-nothing-cleans",
         .doc = "Whether DeleteRecords is allowed on a topic with an empty cleanup.policy.",
         .source = "KIP-1161",
         .read_in = "Partition.deleteRecordsOnLeader",
         .since = {4, 2},
         .off = "the request fails with POLICY_VIOLATION, as it does with cleanup.policy=compact",
         .on = "the records are deleted; the request fails only with cleanup.policy=compact",
         .judge = "the delete-records step fails and the disk stays full"}));
}

}  // namespace odradek::kafka
