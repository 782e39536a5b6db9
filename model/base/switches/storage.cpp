// Switches of how a log is kept on its disk: recovery, retention, compaction.
#include "model/base/switches/rules/storage.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_storage_switches(std::vector<Switch>& switches)
{
    switches.push_back(
        row(rule::retention_below_high_watermark,
            {.name = "retention-below-high-watermark",
             .doc = "Whether retention can delete uncommitted records.",
             .source = "KAFKA-5634",
             .read_in = "UnifiedLog.deletableSegments",
             .off = "an expired segment is deleted regardless of the high watermark",
             .on = "only segments entirely below the high watermark are deleted",
             .judge = "retention-below-hw: the log start offset passes the high watermark, and "
                      "followers skip records that they never replicated"}));
    switches.push_back(row(
        rule::recovery_point_after_flush,
        {.name = "recovery-point-after-flush",
         .doc = "Whether log recovery advances the recovery point without a flush.",
         .source = "KAFKA-10101",
         .read_in = "LogLoader.recoverLog",
         .off = "recovery sets the recovery point to the log end offset",
         .on = "only a flush or a clean shutdown advances the recovery point",
         .judge = "recovery-point-durable: after a second power loss, recovery misses a partially "
                  "written batch below the recovery point"}));
    switches.push_back(row(
        rule::compaction_below_high_watermark,
        {.name = "compaction-below-high-watermark",
         .doc = "Whether compaction is limited to committed records.",
         .source = "KAFKA-13194",
         .read_in = "LogCleanerManager.cleanableOffsets",
         .off = "if no transaction is open, every inactive segment is compacted regardless of the "
                "high watermark",
         .on = "only segments entirely below the last stable offset are compacted",
         .judge = "compaction-below-high-watermark, compaction-keeps-latest: an uncommitted record "
                  "replaces a committed one and may later be truncated"}));
    switches.push_back(row(
        rule::leader_epochs_fsynced,
        {.name = "leader-epochs-fsynced",
         .doc =
             "Whether leader-epoch-checkpoint is flushed when truncation or retention rewrites it.",
         .source = "KAFKA-16541",
         .read_in = "LeaderEpochFileCache.truncateFromEndAsyncFlush",
         .off = "the new file replaces the old one without being flushed",
         .on = "the new file is flushed before it replaces the old one",
         .judge = "leader-epochs-recovered: the file is empty after a power loss, so the epochs "
                  "below the recovery point are lost"}));
    switches.push_back(row(
        rule::appends_fenced_after_error,
        {.name = "appends-fenced-after-error",
         .doc = "Whether a log accepts appends after a disk write has failed.",
         .source = "KAFKA-10778",
         .read_in = "LocalLog.maybeHandleIOException",
         .off = "the log accepts appends until the failure handler marks the log directory offline",
         .on = "the log rejects all appends as soon as a write fails",
         .judge = "nothing-behind-failed-append, lost-write: records appended after a partially "
                  "written batch are acknowledged, then discarded by the next recovery"}));
    switches.push_back(row(
        rule::producers_outlive_records,
        {.name = "producers-outlive-records",
         .doc = "Whether a partition keeps a producer's state after retention deletes all of the "
                "producer's records.",
         .source = "KAFKA-7190",
         .read_in = "ProducerStateManager.removeExpiredProducers",
         .off = "the producer state is deleted with the producer's last record",
         .on = "the producer state is kept for producer.id.expiration.ms",
         .judge = "duplicate: a retry that arrives after the original batch was deleted is "
                  "appended again"}));
    switches.push_back(row(
        rule::high_watermark_follows_roll,
        {.name = "high-watermark-follows-roll",
         .doc = "Whether the file position of the high watermark is updated when the log rolls a "
                "new segment at that offset.",
         .source = "KAFKA-9196",
         .read_in = "UnifiedLog.roll",
         .off = "the position stays at the end of the old segment, so fetches read to the end of "
                "the new segment",
         .on = "the position moves to the start of the new segment",
         .judge = "uncommitted-read: a consumer reads records above the high watermark that the "
                  "next leader does not have"}));
    switches.push_back(
        row(rule::high_watermark_follows_full_cut,
            {.name = "high-watermark-follows-full-cut",
             .doc = "Whether the high watermark is updated when a follower discards its log and "
                    "restarts at a new offset.",
             .source = "KAFKA-9491",
             .read_in = "UnifiedLog.truncateFullyAndStartAt",
             .off = "the high watermark stays below the new log start offset",
             .on = "the high watermark is set to the new log start offset",
             .judge = "log-offsets-ordered: a follower that becomes leader before its next fetch "
                      "response has a high watermark below its log start offset"}));
    switches.push_back(row(
        rule::load_error_is_of_directory,
        {.name = "load-error-is-of-directory",
         .doc = "How a broker handles a disk error while it loads its logs.",
         .source = "KAFKA-13773",
         .read_in = "LogManager.loadLogs",
         .off = "the broker exits through the clean shutdown path",
         .on =
             "the broker marks the log directory offline and continues with the other directories",
         .judge = "produce.ack.latency: replicas in the healthy log directories are unavailable "
                  "until the broker restarts"}));
    switches.push_back(row(
        rule::first_batch_spans_log_start,
        {.name = "first-batch-spans-log-start",
         .doc = "Whether a follower with an empty log accepts a batch that starts below its log "
                "start offset.",
         .source = "KAFKA-6975",
         .read_in = "Partition.appendRecordsToFollowerOrFutureReplica",
         .off = "if the leader's log start offset is inside a batch, the follower rejects that "
                "batch and stops fetching until the next leader epoch",
         .on = "the follower restarts its log at the base offset of the batch",
         .judge = "replicas-identical-after-settle: a replica that resets its log after "
                  "DeleteRecords stays empty forever"}));
    switches.push_back(row(
        rule::markers_have_no_key,
        {.name = "markers-have-no-key",
         .doc =
             "Whether the log cleaner compares the keys of transaction markers with record keys.",
         .source = "KAFKA-14055",
         .read_in = "Cleaner.buildOffsetMapForSegment",
         .off = "a marker is removed if a later record has the same key bytes, such as a small "
                "integer key",
         .on = "markers are excluded from key comparison",
         .judge =
             "compaction-keeps-markers: a transaction's records remain without their marker"}));
    switches.push_back(row(
        rule::aborted_to_segment_end,
        {.name = "aborted-to-segment-end",
         .doc = "How much of a segment's transaction index the log cleaner rebuilds when its "
                "offset map fills up partway through the segment.",
         .source = "KAFKA-13727",
         .read_in = "Cleaner.cleanSegments",
         .off = "the index covers only the cleaned range, so aborted transactions in the rest of "
                "the segment are omitted",
         .on = "the index covers the whole segment",
         .judge = "indexes-agree, G1a: read_committed consumers receive aborted records"}));
    switches.push_back(row(
        rule::transactions_across_groups,
        {.name = "transactions-across-groups",
         .doc = "Whether the log cleaner tracks open transactions across segment groups.",
         .source = "KAFKA-8351",
         .read_in = "Cleaner.doClean",
         .off = "the cleaner resets its transaction state for each segment that it writes",
         .on = "the cleaner tracks each transaction until it reaches the marker",
         .judge = "compaction-keeps-markers: the marker of a transaction that spans two segments "
                  "is removed before its records"}));
    switches.push_back(
        row(rule::last_of_producer_by_offset,
            {.name = "last-of-producer-by-offset",
             .doc = "How the log cleaner identifies a producer's last batch, which it must retain.",
             .source = "KAFKA-8335",
             .read_in = "Cleaner.cleanInto",
             .off = "the cleaner compares sequence numbers, which restart in each epoch and which "
                    "markers do not have",
             .on = "the cleaner compares last offsets",
             .judge = "compaction-drops-empty: empty batches accumulate"}));
    switches.push_back(row(
        rule::log_end_before_index,
        {.name = "log-end-before-index",
         .doc = "When the log end offset advances past an abort marker.",
         .source = "KAFKA-7866",
         .read_in = "UnifiedLog.append",
         .off = "the offset advances after the transaction index is updated; if that write fails, "
                "the next batch reuses the marker's offset",
         .on = "the offset advances as soon as the marker is written",
         .judge = "offset-epoch-unique: two batches have the same offset"}));
    switches.push_back(row(
        rule::high_watermark_without_leader,
        {.name = "high-watermark-without-leader",
         .doc = "Whether a broker checkpoints the high watermark of a partition that has no leader "
                "when the broker starts.",
         .source = "KAFKA-1647",
         .read_in = "ReplicaManager.checkpointHighWatermarks",
         .off = "the checkpoint omits leaderless partitions",
         .on = "the checkpoint includes every partition on the broker",
         .judge = "lost-write, unseen: with truncation=high-watermark, followers truncate to "
                  "offset 0, leaving the leader with the only copy"}));
    switches.push_back(row(
        rule::retention_ends_before_logs,
        {.name = "retention-ends-before-logs",
         .doc = "Whether a broker stops the retention task before it closes its logs during a "
                "shutdown.",
         .source = "KAFKA-13315",
         .read_in = "BrokerServer.shutdown",
         .off = "retention fails on a closed segment and marks the directory offline, so no "
                "clean-shutdown file is written",
         .on = "the broker stops retention first, then closes the logs",
         .judge = "produce.ack.latency: the next startup must recover all data after the recovery "
                  "point"}));
}

}  // namespace odradek::kafka
