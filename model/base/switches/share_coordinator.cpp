// Protocol switches of share group membership and of the share coordinator.
#include "model/base/switches/rules/share_coordinator.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_share_coordinator_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::share_initialization_retried,
        {.name = "share-initialization-retried",
         .doc = "Whether a heartbeat repeats an unfinished initialization of share state.",
         .source = "KAFKA-19204",
         .read_in = "GroupMetadataManager.subscribedTopicsChangeMap",
         .off = "after a heartbeat's write times out, its partitions remain initializing forever",
         .on = "a heartbeat repeats the initialization after the retry interval",
         .judge = "share-group-drains: the partitions are never assigned"}));
    switches.push_back(row(
        rule::share_write_keeps_epochs,
        {.name = "share-write-keeps-epochs",
         .doc = "Whether WriteShareGroupState leaves the stored leader and state epochs unchanged.",
         .source = "KAFKA-19456",
         .read_in = "ShareCoordinatorShard.generateShareStateRecord",
         .since = {4, 2},
         .off = "a write with a higher epoch raises the stored epoch",
         .on = "only an initialization sets the state epoch, and only a read sets the leader epoch",
         .judge = "none: only the stored epochs differ"}));
    switches.push_back(row(
        rule::share_added_partitions_start_at_zero,
        {.name = "share-added-partitions-start-at-zero",
         .doc = "Where a share group starts in a partition that is added to a subscribed topic.",
         .source = "KAFKA-20742",
         .read_in = "GroupMetadataManager.buildInitializeShareGroupStateRequest",
         .since = {4, 4},
         .off = "the first fetch applies share.auto.offset.reset",
         .on = "the group starts at offset 0",
         .judge = "share-record-skipped: the partition's first records are never delivered"}));
    switches.push_back(row(
        rule::share_stored_start_never_falls,
        {.name = "share-stored-start-never-falls",
         .doc = "Whether the share coordinator ignores a start offset below the stored one.",
         .source = "Kafka pull request 23074",
         .read_in = "ShareCoordinatorShard.generateShareStateRecord",
         .since = {4, 4},
         .off = "a retried write stores its outdated start offset",
         .on = "the higher start offset is kept",
         .judge = "share-start-offset, share-acknowledged-final: accepted records are delivered "
                  "again after a failover"}));
    switches.push_back(row(
        rule::share_reset_bumps_epoch,
        {.name = "share-reset-bumps-epoch",
         .doc = "Whether AlterShareGroupOffsets increments the group epoch, which becomes the "
                "state epoch.",
         .source = "KAFKA-20910, not in 4.4.0",
         .read_in = "GroupMetadataManager.alterShareGroupOffsets",
         .since = no_release,
         .off = "consecutive resets have the same state epoch, so a delayed request is not fenced",
         .on = "each reset fences all earlier requests",
         .judge = "share-state-epoch: a request from before a reset overwrites the reset"}));
    switches.push_back(row(
        rule::share_initialization_idempotent,
        {.name = "share-initialization-idempotent",
         .doc = "Whether the share coordinator ignores a repeated initialization with the stored "
                "state epoch.",
         .source = "proposed fix to ShareCoordinatorShard.initializeState, not in Kafka",
         .read_in = "ShareCoordinatorShard.initializeState",
         .since = no_release,
         .off = "a delayed duplicate erases the progress of the share-partition",
         .on = "the duplicate has no effect, and each offset reset gets a new state epoch",
         .judge = "share-start-offset, share-acknowledged-final: accepted records are delivered "
                  "again"}));
}

}  // namespace odradek::kafka
