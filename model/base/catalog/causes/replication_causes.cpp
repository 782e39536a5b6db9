// The known bugs of replication, storage and the controllers.
#include "model/base/catalog/causes/cause_table.h"
#include "model/base/catalog/causes/invariant_sets.h"

namespace odradek::kafka {

constexpr CauseRow replication_cause_rows[] = {
    {.name = "former-life-leaves-isr",
     .title = "a broker stays in the ISR across an unclean restart",
     .summary = "A broker that restarts uncleanly within its session stays in the ISR, although it "
                "may have lost unflushed records.",
     .also_breaks = broken_by_log_loss},
    {.name = "unclean-shutdown-detected",
     .title = "a broker stays eligible across an unclean restart",
     .summary = "A broker that lost unflushed records stays an eligible leader replica.",
     .also_breaks = broken_by_log_loss},
    {.name = "last-known-leader-must-be-acceptable",
     .title = "a fenced broker is elected",
     .summary = "With an empty ISR and ELR, the controller elects the last known leader even if it "
                "is fenced.",
     .breaks = "elected-leader-alive"},
    {.name = "proposal-outlives-equal-epoch",
     .title = "the leader forgets a pending ISR change",
     .summary = "A metadata update makes the leader forget a pending ISR expansion, so it commits "
                "records without the new member.",
     .breaks = "isr-within-maximal",
     .also_breaks = broken_by_log_loss},
    {.name = "reelected-leader-forgets-followers",
     .title = "a re-elected leader trusts old follower offsets",
     .summary = "A re-elected leader that missed an epoch trusts the log end offsets that its "
                "followers had before they truncated.",
     .also_breaks = broken_by_log_loss},
    {.name = "recovery-stops-at-a-gap",
     .title = "log recovery accepts a gap",
     .summary = "Log recovery accepts a gap between two segments, so a replica that lacks records "
                "counts as in sync.",
     .pattern = "a recovered log has a gap that neither compaction nor retention made",
     .breaks = "move-preserves-log offsets-contiguous",
     .also_breaks = broken_by_log_loss},
    {.name = "startup-keeps-current-log",
     .title = "a restart promotes an incomplete future log",
     .summary = "A broker that restarts during a move between log directories replaces its log "
                "with the incomplete copy, if the controller has already recorded the move.",
     .also_breaks = broken_by_log_loss},
    {.name = "promotion-keeps-leader-epoch",
     .title = "a promoted log forgets the current leader epoch",
     .breaks = "isr-full not-recovered replicas-identical-after-settle"},
    {.name = "removed-replica-not-eligible",
     .title = "a removed replica stays eligible",
     .summary = "A replica that a reassignment removed stays in the ELR. It blocks the election of "
                "the last known leader, and can be elected with an empty log.",
     .breaks = "led-when-possible",
     .also_breaks = broken_by_log_loss},
    {.name = "reassignment-keeps-leader",
     .title = "a reassignment completes without a leader",
     .summary = "A reassignment to a broker whose disk was just replaced completes, although that "
                "broker cannot be elected. If it then registers after an unclean restart, the "
                "controller throws an exception and resigns at every attempt.",
     .breaks = "led-when-possible replicas-identical-after-settle unseen not-recovered "
               "all-partitions-online quorum-led-after-settle controller-present "
               "metadata-followed"},
    {.name = "last-in-sync-not-called-off",
     .title = "a cancelled reassignment deletes the ISR",
     .summary = "With ZooKeeper, cancelling a reassignment deletes the only in-sync replica.",
     .breaks = "lost-write unseen led-when-possible isr-contains-leader"},
    {.name = "leader-moved-away",
     .title = "a changed reassignment removes the leader",
     .summary = "With ZooKeeper, changing a running reassignment can remove the leader, and no new "
                "one is elected.",
     .ticket = "KAFKA-14808",
     .pattern = "a reassignment removes the leader, and no replacement is elected"},
    {.name = "stale-epoch-registers-again",
     .title = "a delayed registration locks a broker out",
     .summary = "A delayed registration from a previous process replaces the current one, and the "
                "broker never registers again.",
     .breaks = "isr-full",
     .also_breaks = broken_by_stale_metadata},
    {.name = "log-start-written-at-once",
     .title = "a crash undoes a deletion of records",
     .summary = "DeleteRecords is acknowledged before the new log start offset is checkpointed, so "
                "a crash brings the records back. Their leader epochs stay deleted, which can hide "
                "a divergent follower, mislead a lookup by timestamp, or make a follower truncate "
                "committed offsets.",
     .pattern = "a follower keeps records at offsets that a later leader reused and deleted, "
                "before a crash undid the deletion; or a follower truncates a log whose complete "
                "deletion a crash undid; or, with tiered storage, a lookup by timestamp "
                "is wrong while the leader's log start offset is below an earlier one",
     .breaks = "deleted-stays-deleted"},
    {.name = "same-epoch-again",
     .title = "a leader reuses offsets within one epoch",
     .summary = "A leader that restarts before the controller notices keeps its leader epoch, and "
                "assigns the offsets that it lost a second time.",
     .pattern = "a leader loses records and resumes leadership in the same epoch"},
    {.name = "leadership-awaits-registration",
     .title = "a restarted broker resumes its old coordinators",
     .summary = "A broker that restarts within its session runs its coordinators again in the old "
                "leader epochs. They can reuse offsets that a power loss removed, so the replicas "
                "diverge, or send markers for an outdated or unreplicated decision.",
     .breaks = "offset-epoch-unique leader-epochs-recovered tiered-replica-state",
     .also_breaks = broken_by_log_loss},
    {.name = "compaction-hides-divergence",
     .title = "compaction hides a divergent follower",
     .summary = "A replica that copies a compacted log records too high a start offset for a "
                "leader epoch. As leader, it does not tell a divergent follower to truncate.",
     .pattern = "a follower keeps records at offsets that a later leader reused and compacted"},
    {.name = "deletion-hides-divergence",
     .title = "deletion hides a divergent follower",
     .summary = "A leader cannot detect divergence below its log start offset. The follower keeps "
                "the producer state of its divergent records, and can miss a transaction marker.",
     .pattern = "a follower keeps records at offsets that a later leader reused and deleted, so it "
                "can miss a transaction marker"},
    {.name = "pre-vote",
     .title = "an isolated voter deposes a healthy leader",
     .summary = "Without pre-vote, a voter that loses contact with the quorum leader starts a new "
                "epoch and deposes a leader that the majority still follows.",
     .ticket = "KIP-996",
     .pattern = "a candidate without a majority deposes the leader of a 3.9 quorum"},
    {.name = "written-isr-recognized",
     .title = "a successful ISR change is reported as failed",
     .summary = "The controller retries a successful ZooKeeper write and reports it as failed, so "
                "the leader and ZooKeeper disagree on the ISR.",
     .breaks = "isr-full isr-within-maximal",
     .also_breaks = broken_by_log_loss},
    {.name = "new-partition-stays-offline",
     .title = "a new partition never gets a leader",
     .summary = "If ZooKeeper's response to the creation of a partition's state is lost, the retry "
                "fails with NODEEXISTS, and the partition has no leader until the controller "
                "changes. Simulated only; not confirmed on real brokers.",
     .breaks = "led-when-possible replicas-identical-after-settle metadata-cache-agrees "
               "group-owns-all work-mostly-fails",
     .companion = "written-isr-recognized"},
    {.name = "copy-found-in-log",
     .title = "the migration stalls after the copy",
     .summary = "The migration stalls if the KRaft controller fails after copying the metadata and "
                "before recording that in ZooKeeper.",
     .also_breaks = broken_by_stale_metadata},
    {.name = "driver-begins-anew",
     .title = "the migration drops metadata changes",
     .summary =
         "The migration driver drops metadata changes after a lost ZooKeeper response or session.",
     .also_breaks = broken_by_stale_metadata},
    {.name = "states-in-zookeepers-epoch",
     .title = "no leader is elected after a rollback",
     .summary = "After a migration is rolled back, partition states carry a KRaft epoch that stops "
                "the ZooKeeper controller from electing leaders.",
     .breaks = "produce.ack.latency",
     .also_breaks = broken_by_stale_metadata},
    {.name = "migration-znode-left",
     .title = "a repeated migration copies nothing",
     .summary =
         "If a rollback leaves /migration in ZooKeeper, the next migration copies no metadata.",
     .ticket = "KAFKA-17146",
     .breaks = "lost-write controller-present",
     .also_breaks = broken_by_stale_metadata},
    {.name = "shared-quota-is-owed",
     .title = "clients exceed a shared quota",
     .summary = "The throttle time ignores other clients that share the quota, so together they "
                "exceed it.",
     .breaks = "client-quota-held"},
    {.name = "quota-forgets-large-requests",
     .title = "one producer exceeds a small quota",
     .summary = "If a request is large compared with the quota of a whole window, it leaves the "
                "window before the throttle time has made up for it.",
     .breaks = "client-quota-held",
     .companion = "shared-quota-is-owed"},
};

std::span<CauseRow const> replication_causes() { return replication_cause_rows; }

}  // namespace odradek::kafka
