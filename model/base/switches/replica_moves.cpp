// Rules of replica moves between log directories.
#include "model/base/switches/rules/replica_moves.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_replica_move_switches(std::vector<Switch>& switches)
{
    switches.push_back(
        row(rule::future_log_truncation,
            {.name = "future-log-truncation",
             .doc = "Whether a future log is truncated together with the log that it copies.",
             .source = "KIP-113",
             .read_in = "ReplicaFetcherThread.truncate",
             .off = "the future log is truncated only if it is longer than the current log",
             .on = "the future log is truncated by leader epoch, like a follower",
             .judge = "move-preserves-log, replicas-identical-after-settle: the promoted log has "
                      "records that were truncated"}));
    switches.push_back(row(
        rule::move_survives_leader_change,
        {.name = "move-survives-leader-change",
         .doc = "Whether a move between log directories continues in a new leader epoch.",
         .source = "KAFKA-9654",
         .read_in = "ReplicaManager.maybeAddLogDirFetchers",
         .off = "the copying thread gets FENCED_LEADER_EPOCH and never fetches the partition again",
         .on = "the partition is added to the thread again with the new epoch",
         .judge = "move-completes: the move stops until the broker restarts"}));
    switches.push_back(row(
        rule::startup_keeps_current_log,
        {.name = "startup-keeps-current-log",
         .doc = "What a starting broker does with a future log in the directory that the metadata "
                "assigns to the replica, if the current log also exists.",
         .source = "proposed fix to LogManager, not in Kafka",
         .read_in = "LogManager.recoverAbandonedFutureLogs",
         .since = no_release,
         .off = "the future log replaces the current log, even if it is shorter",
         .on = "the broker keeps the current log and resumes the move",
         .judge = "lost-write: records that were not yet copied are deleted"}));
    switches.push_back(row(
        rule::promotion_keeps_leader_epoch,
        {.name = "promotion-keeps-leader-epoch",
         .doc = "Whether a leader's epoch cache still has the current epoch after a move between "
                "log directories.",
         .source = "KAFKA-15608, unresolved",
         .read_in = "LogManager.replaceCurrentWithFutureLog",
         .since = no_release,
         .off = "the promoted log knows only the epochs of its records",
         .on = "the leader adds its current epoch to the promoted log",
         .judge = "isr-full: followers get OFFSET_OUT_OF_RANGE until the next append"}));
}

}  // namespace odradek::kafka
