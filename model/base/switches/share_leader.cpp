// Switches for the leader of a share partition: released changes, then proposed fixes.
#include "model/base/switches/rules/share_leader.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_share_leader_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::share_unsent_acknowledgements_fail,
        {.name = "share-unsent-acknowledgements-fail",
         .doc = "Whether a share consumer reports an error for acknowledgements whose broker or "
                "share session it no longer knows.",
         .source = "KAFKA-20330",
         .read_in = "ShareConsumeRequestManager.commitSync",
         .since = {4, 3},
         .off = "the consumer discards them without a result or a callback",
         .on = "the acknowledgements fail",
         .judge = "share-acknowledgement-completes: the application never learns the outcome"}));
    switches.push_back(row(
        rule::share_gaps_tracked,
        {.name = "share-gaps-tracked",
         .doc = "Whether a new leader delivers the offsets between the stored ranges of a share "
                "partition.",
         .source = "KAFKA-18494",
         .read_in = "SharePartition.maybeInitialize",
         .since = {4, 1},
         .off = "the leader continues after the last stored range",
         .on = "the leader delivers the offsets in the gaps as new records",
         .judge = "share-record-skipped: records that were acquired at the time of the leader "
                  "change are never delivered again"}));
    switches.push_back(
        row(rule::share_rollback_checks_lock,
            {.name = "share-rollback-checks-lock",
             .doc = "Whether a failed state write releases records whose acquisition lock expired "
                    "during the write.",
             .source = "KAFKA-19476",
             .read_in = "InFlightState.completeStateTransition",
             .since = {4, 2},
             .off = "the records return to ACQUIRED, without a timer",
             .on = "the records become AVAILABLE, or ARCHIVED at the delivery limit",
             .judge =
                 "share-lock-released: the records stay acquired until their share session ends"}));
    switches.push_back(row(
        rule::share_gap_stops_at_range,
        {.name = "share-gap-stops-at-range",
         .doc =
             "Whether an acquisition in a gap is rounded up over the stored range that follows it.",
         .source = "KAFKA-19632",
         .read_in = "SharePartition.acquireNewBatchRecords",
         .since = {4, 2},
         .off = "the acquisition extends to the end of the producer's batch",
         .on = "the acquisition ends where the gap ends",
         .judge = "share-acknowledged-final, share-single-holder: tracked ranges overlap"}));
    switches.push_back(row(
        rule::share_start_keeps_log_start,
        {.name = "share-start-keeps-log-start",
         .doc = "Whether an acknowledgement can undo a move of the start offset to the log start "
                "offset.",
         .source = "KAFKA-19859",
         .read_in = "SharePartition.maybeUpdateCachedStateAndOffsets",
         .since = {4, 2},
         .off = "the start offset becomes the first unfinished offset, even if that is lower",
         .on = "unfinished offsets below the start offset do not lower it",
         .judge = "share-start-offset: the start offset decreases"}));
    switches.push_back(row(
        rule::share_release_skips_other_members,
        {.name = "share-release-skips-other-members",
         .doc = "Whether the end of a share session releases records that follow another member's "
                "record in the same range.",
         .source = "KAFKA-19953",
         .read_in = "SharePartition.releaseAcquiredRecordsForPerOffsetBatch",
         .since = {4, 2},
         .off = "the release stops at the first offset that another member holds",
         .on = "the release skips the other member's offsets",
         .judge = "share-lock-released: the remaining records are unavailable until their locks "
                  "expire"}));
    switches.push_back(row(
        rule::share_acquire_from_start_offset,
        {.name = "share-acquire-from-start-offset",
         .doc =
             "Where an acquisition begins if the loaded start offset is inside a producer's batch.",
         .source = "KAFKA-19954",
         .read_in = "SharePartition.acquire",
         .since = {4, 2},
         .off = "with a gap at the start offset, the acquisition begins at the base offset of the "
                "batch",
         .on = "the acquisition begins at the start offset",
         .judge = "share-acknowledged-final, share-start-offset: finished records are delivered "
                  "again"}));
    switches.push_back(row(
        rule::share_session_end_keeps_count,
        {.name = "share-session-end-keeps-count",
         .doc = "Whether a delivery counts toward the limit if its share session ends.",
         .source = "KAFKA-19972",
         .read_in = "SharePartition.releaseAcquiredRecords",
         .since = {4, 2},
         .off = "the delivery count is decremented",
         .on = "the delivery count is kept",
         .judge = "share-delivery-count: a record that crashes its consumer is redelivered without "
                  "limit"}));
    switches.push_back(row(
        rule::share_window_limits_fetch,
        {.name = "share-window-limits-fetch",
         .doc = "How the limit on in-flight records applies to a share fetch.",
         .source = "Kafka 4.2",
         .read_in = "SharePartition.lastOffsetAndMaxRecordsToAcquire",
         .since = {4, 2},
         .off = "a fetch acquires its full amount if there is any room, or any record to redeliver",
         .on = "a fetch acquires only the remaining room, rounded up to the end of a producer's "
               "batch",
         .judge = "share-window-bounded: the limit is exceeded by more than one batch"}));
    switches.push_back(row(
        rule::share_redeliveries_shrink,
        {.name = "share-redeliveries-shrink",
         .doc = "Whether records with a high delivery count are redelivered in smaller portions.",
         .source = "KAFKA-17541",
         .read_in = "SharePartition.acquireSubsetBatchRecords",
         .since = {4, 2},
         .off = "all available records are redelivered together",
         .on = "from half the delivery limit on, each attempt halves the portion, and the last "
               "attempt is for a single record",
         .judge = "none: the neighbours of a poison record are archived with it"}));
    switches.push_back(row(
        rule::share_start_persisted,
        {.name = "share-start-persisted",
         .doc = "Whether the leader persists the start offset that it resolves from "
                "share.auto.offset.reset.",
         .source = "proposed fix to SharePartition.startOffsetDuringInitialization, not in Kafka",
         .read_in = "SharePartition.startOffsetDuringInitialization",
         .since = no_release,
         .off = "the offset is resolved again on every load until the first state write",
         .on = "the offset is persisted before any record is acquired",
         .judge = "share-record-skipped: the group skips the records produced between two loads"}));
    switches.push_back(row(
        rule::share_aborted_moves_start,
        {.name = "share-aborted-moves-start",
         .doc = "Whether archiving aborted records advances the start offset of a share partition.",
         .source = "proposed fix to SharePartition.filterAbortedTransactionalAcquiredRecords, not "
                   "in Kafka",
         .read_in = "SharePartition.filterAbortedTransactionalAcquiredRecords",
         .since = no_release,
         .off = "the start offset advances only after the next state write",
         .on = "the start offset advances immediately",
         .judge =
             "share-group-drains: an aborted transaction that fills the window stops the group"}));
    switches.push_back(
        row(rule::share_gap_follows_log_start,
            {.name = "share-gap-follows-log-start",
             .doc = "Whether the gap window of a share partition follows the log start offset.",
             .source = "proposed fix to SharePartition.updateCacheAndOffsets, not in Kafka",
             .read_in = "SharePartition.updateCacheAndOffsets",
             .since = no_release,
             .off = "the next fetch offset stays in the deleted part of the gap",
             .on = "the gap begins at the log start offset",
             .judge = "share-group-drains: every read is out of range"}));
    switches.push_back(row(
        rule::share_stale_epoch_reloads,
        {.name = "share-stale-epoch-reloads",
         .doc = "Whether a share partition is reloaded if its leader epoch is stale on the same "
                "leader.",
         .source =
             "proposed fix to SharePartitionManager.fencedSharePartitionHandler, not in Kafka",
         .read_in = "SharePartitionManager.fencedSharePartitionHandler",
         .since = no_release,
         .off = "FENCED_LEADER_EPOCH from the lookup of the log start offset is only returned to "
                "the client",
         .on =
             "the share partition is unloaded, and the next fetch loads it with the current epoch",
         .judge = "share-group-drains: the group stops when the log start offset passes its start "
                  "offset"}));
    switches.push_back(row(
        rule::share_truncation_resets_start,
        {.name = "share-truncation-resets-start",
         .doc = "Whether a leader discards the share state of offsets that an unclean election has "
                "removed.",
         .source = "proposed fix to SharePartition.maybeInitialize, not in Kafka",
         .read_in = "SharePartition.maybeInitialize",
         .since = no_release,
         .off = "the stored state applies to the new records at those offsets",
         .on = "state that an earlier leader wrote for offsets in the current leader's epoch is "
               "discarded",
         .judge = "share-record-skipped: new records below the stored start offset are never "
                  "delivered"}));
    switches.push_back(row(
        rule::share_dead_letters_retried,
        {.name = "share-dead-letters-retried",
         .doc = "Whether a record stays ARCHIVING until it is written to the dead-letter topic.",
         .source = "proposed fix to SharePartition.initiateDLQAndArchive, not in Kafka",
         .read_in = "SharePartition.initiateDLQAndArchive",
         .since = no_release,
         .off = "the record is archived even if the write fails",
         .on = "the write is retried until it succeeds",
         .judge = "share-dead-letter-written: a rejected record is missing from the dead-letter "
                  "topic"}));
    switches.push_back(row(
        rule::share_start_passes_filled_gap,
        {.name = "share-start-passes-filled-gap",
         .doc = "Whether the start offset of a share partition advances over finished records that "
                "follow a gap with no records left to deliver.",
         .source =
             "proposed fix to SharePartition.findLastOffsetAcknowledgedAndMetadata, not in Kafka",
         .read_in = "SharePartition.findLastOffsetAcknowledgedAndMetadata",
         .since = no_release,
         .off = "the start offset waits until records beyond the loaded ranges are acquired",
         .on = "the gap window skips all tracked offsets",
         .judge = "share-group-drains: the group stops if the loaded ranges fill the window"}));
    switches.push_back(
        row(rule::share_aborted_batch_spans_start,
            {.name = "share-aborted-batch-spans-start",
             .doc = "Whether a share fetch can filter an aborted batch that begins below the first "
                    "tracked offset.",
             .source = "proposed fix to SharePartition.fetchSubMap, not in Kafka",
             .read_in = "SharePartition.fetchSubMap",
             .since = no_release,
             .off = "the fetch fails with UNKNOWN_SERVER_ERROR after it has acquired its records",
             .on = "the tracked part of the batch is archived",
             .judge = "none: committed records use up their delivery attempts without "
                      "being delivered"}));
    switches.push_back(row(
        rule::share_start_survives_clearing,
        {.name = "share-start-survives-clearing",
         .doc = "Whether the start offset of a share partition stays at the log start offset when "
                "all tracked records below it have finished.",
         .source = "proposed fix to SharePartition.maybeUpdateCachedStateAndOffsets, not in Kafka",
         .read_in = "SharePartition.maybeUpdateCachedStateAndOffsets",
         .since = no_release,
         .off = "the start offset returns to the end of the tracked records until the next fetch",
         .on = "the start offset is kept",
         .judge = "share-start-offset: the start offset decreases"}));
}

}  // namespace odradek::kafka
