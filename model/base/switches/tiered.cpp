// The fixes of tiered storage (KIP-405): those in Kafka's releases, and proposed ones.
#include "model/base/switches/rules/tiered.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_tiered_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::uploads_only_stable_segments,
        {.name = "uploads-only-stable-segments",
         .doc =
             "Whether a leader uploads only segments that end at or below the last stable offset.",
         .source = "KIP-405",
         .read_in = "RLMCopyTask.candidateLogSegments",
         .off = "every closed segment is uploaded",
         .on = "a segment waits until its records are committed and its transactions have ended",
         .judge = "remote-upload-valid: the remote store receives records that may still be "
                  "truncated"}));
    switches.push_back(row(
        rule::size_retention_finds_remote_offset,
        {.name = "size-retention-finds-remote-offset",
         .doc = "Whether a leader looks up its highest remote offset before it applies "
                "retention.bytes.",
         .source = "KAFKA-20732",
         .read_in = "RLMExpirationTask.cleanupExpiredRemoteLogSegments",
         .since = {4, 4},
         .off = "while the offset is unknown, segments that are in both tiers count twice",
         .on = "the expiration task looks up the offset if it is unknown",
         .judge = "tiered-log-start: records within retention.bytes are deleted from both tiers"}));
    switches.push_back(row(
        rule::tiered_log_start_survives_restart,
        {.name = "tiered-log-start-survives-restart",
         .doc = "Whether a restarted replica keeps a log start offset that is below its first "
                "local segment.",
         .source = "KAFKA-15351",
         .read_in = "LogLoader.load",
         .off = "the log start offset moves to the first local segment",
         .on = "the log start offset comes from its checkpoint file",
         .judge = "tiered-log-start: all records that are only in the remote store are deleted"}));
    switches.push_back(
        row(rule::overlapping_remote_segment_expires,
            {.name = "overlapping-remote-segment-expires",
             .doc = "Whether retention applies to a remote segment that begins below the log start "
                    "offset.",
             .source = "KAFKA-16511",
             .read_in = "RemoteLogManager.isRemoteSegmentWithinLeaderEpochs",
             .off = "the segment does not match the leader epoch cache, and is skipped",
             .on = "only the part from the log start offset on must match the leader epoch cache",
             .judge = "remote-garbage: an expired segment stays in the remote store"}));
    switches.push_back(
        row(rule::remote_read_skips_compacted_tail,
            {.name = "remote-read-skips-compacted-tail",
             .doc = "Whether a remote read continues in the next segment if compaction removed the "
                    "rest of the current one.",
             .source = "KAFKA-15388",
             .read_in = "RemoteLogManager.read",
             .off = "the read returns no records",
             .on = "the read continues in the next remote segment",
             .judge = "lag-zero: a consumer of a formerly compacted topic stops advancing"}));
    switches.push_back(row(
        rule::copy_task_follows_log_directory,
        {.name = "copy-task-follows-log-directory",
         .doc = "Whether a leader restores its highest remote offset after its log has moved to "
                "another directory.",
         .source = "KAFKA-16711",
         .read_in = "RLMCopyTask.execute",
         .off = "the offset stays unknown until the next upload",
         .on = "the copy task looks up the offset again",
         .judge = "tiering-progress: uploaded segments stay on disk beyond local retention"}));
    switches.push_back(row(
        rule::remote_size_ignores_failed_copies,
        {.name = "remote-size-ignores-failed-copies",
         .doc = "Whether unfinished uploads are left out of the size that retention.bytes limits.",
         .source = "KAFKA-17062",
         .read_in = "RLMExpirationTask.buildRetentionSizeData",
         .off = "every upload attempt counts",
         .on = "only finished uploads count",
         .judge = "tiered-log-start: records within retention.bytes are deleted"}));
    switches.push_back(row(
        rule::unfinished_deletion_repeated,
        {.name = "unfinished-deletion-repeated",
         .doc = "Whether the cleanup of a failed upload is recorded in the metadata topic and "
                "retried.",
         .source = "KAFKA-17428",
         .read_in = "RLMCopyTask.copyLogSegment",
         .since = {4, 0},
         .off = "the cleanup is tried once, and the attempt stays in COPY_SEGMENT_STARTED",
         .on = "the attempt moves to DELETE_SEGMENT_STARTED, and the expiration task retries its "
               "deletion",
         .judge =
             "tiered.remote.segments: the objects of a failed upload stay in the remote store"}));
    switches.push_back(
        row(rule::metadata_manager_failure_exits,
            {.name = "metadata-manager-failure-exits",
             .doc = "Whether a broker exits if its remote log metadata manager cannot start.",
             .source = "KAFKA-19425",
             .read_in = "TopicBasedRemoteLogMetadataManager.initializeResources",
             .since = {4, 2},
             .off = "the broker runs without tiered storage until it is restarted",
             .on = "the broker exits",
             .judge = "tiering-progress: no segment is uploaded or deleted, and the disk fills"}));
    switches.push_back(
        row(rule::remote_read_awaits_metadata,
            {.name = "remote-read-awaits-metadata",
             .doc = "Whether a remote read waits for the partition's remote log metadata to load.",
             .source = "KAFKA-19599",
             .read_in = "RemotePartitionMetadataStore.getRemoteLogMetadataCache",
             .since = {4, 2},
             .off = "the read fails at once with REPLICA_NOT_AVAILABLE",
             .on = "the read waits up to 100 ms before it fails",
             .judge = "none: consumers retry more often"}));
    switches.push_back(row(
        rule::lists_pending_upload_offset,
        {.name = "lists-pending-upload-offset",
         .doc =
             "Whether ListOffsets can return the first offset that is not yet in the remote store.",
         .source = "KIP-1023",
         .read_in = "UnifiedLog.fetchOffsetByTimestamp",
         .since = {4, 2},
         .off = "the timestamp -6 is rejected with UNSUPPORTED_VERSION",
         .on = "the timestamp -6 returns that offset, or -1 without tiered storage",
         .judge = "none: the lookup fails"}));
    switches.push_back(row(
        rule::rebuild_downloads_first,
        {.name = "rebuild-downloads-first",
         .doc = "Whether a follower downloads the leader epochs and producer snapshot before it "
                "empties its log.",
         .source = "proposed fix to TierStateMachine.buildRemoteLogAuxState, not in Kafka",
         .read_in = "TierStateMachine.buildRemoteLogAuxState",
         .since = no_release,
         .off = "the log is emptied first, so an interrupted rebuild leaves a replica without that "
                "state",
         .on = "the log changes only after both downloads, and the snapshot is flushed",
         .judge = "tiered-replica-state, tiered-log-start: the replica joins the ISR, and as "
                  "leader deletes the remote segments of earlier epochs"}));
    switches.push_back(row(
        rule::deletion_lowers_remote_offset,
        {.name = "deletion-lowers-remote-offset",
         .doc = "Whether deleted remote segments stop counting towards the highest remote offset.",
         .source = "proposed fix to RemoteLogLeaderEpochState, not in Kafka",
         .read_in = "RemoteLogManager.findHighestRemoteOffset",
         .since = no_release,
         .off =
             "after tiering is disabled and enabled again, local segments still count as uploaded",
         .on = "the highest remote offset follows the segments that exist",
         .judge = "remote-offset-covered, tiered-durability: records are deleted from disk without "
                  "a remote copy"}));
    switches.push_back(
        row(rule::rebuild_accepts_empty_store,
            {.name = "rebuild-accepts-empty-store",
             .doc = "Whether an empty follower can start at the leader's log start offset with "
                    "follower.fetch.last.tiered.offset.enable.",
             .source = "proposed fix to AbstractFetcherThread.fetchOffsetAndTruncate, not in Kafka",
             .read_in = "AbstractFetcherThread.fetchOffsetAndTruncate",
             .since = no_release,
             .off = "the follower needs a remote segment below the log start offset",
             .on = "the follower starts at the log start offset if no later record is uploaded",
             .judge =
                 "tiering-progress: the new replica does not join the ISR until the next upload"}));
    switches.push_back(row(
        rule::truncation_lowers_remote_offset,
        {.name = "truncation-lowers-remote-offset",
         .doc = "Whether truncation lowers a replica's highest remote offset.",
         .source = "proposed fix to UnifiedLog.truncateTo, not in Kafka",
         .read_in = "UnifiedLog.truncateTo",
         .since = no_release,
         .off = "new records below the previous offset count as uploaded",
         .on = "the offset stays below the log end offset",
         .judge = "remote-offset-covered, tiered-durability: after an unclean election, records "
                  "are deleted from disk without a remote copy"}));
    switches.push_back(row(
        rule::remote_read_stops_at_epoch_end,
        {.name = "remote-read-stops-at-epoch-end",
         .doc = "Whether a remote read ends where the segment diverges from the broker's leader "
                "epoch cache.",
         .source = "proposed fix to RemoteLogManager.read, not in Kafka",
         .read_in = "RemoteLogManager.read",
         .since = no_release,
         .off = "the read continues to the end of the segment",
         .on = "the read stops at the first batch of a different history",
         .judge = "remote-read-correct: a consumer receives records that an unclean election "
                  "discarded"}));
    switches.push_back(row(
        rule::remote_deletion_is_retried,
        {.name = "remote-deletion-is-retried",
         .doc = "Whether the remote segments of a deleted topic are deleted despite errors or a "
                "missing leader.",
         .source = "proposed fix to RemoteLogManager.stopPartitions, not in Kafka",
         .read_in = "RemoteLogManager.stopPartitions",
         .since = no_release,
         .off = "only the current leader tries, once",
         .on = "every running broker tries until no segment is left",
         .judge = "remote-garbage: the segments stay in the remote store"}));
    switches.push_back(
        row(rule::max_timestamp_searches_remote,
            {.name = "max-timestamp-searches-remote",
             .doc = "Whether ListOffsets for the largest timestamp considers remote segments.",
             .source = "proposed fix to UnifiedLog.fetchOffsetByTimestamp, not in Kafka",
             .read_in = "UnifiedLog.fetchOffsetByTimestamp",
             .since = no_release,
             .off = "only local segments are searched",
             .on = "both tiers are searched",
             .judge = "tiered-offset-lookup: the result changes when a local segment is deleted"}));
    switches.push_back(row(
        rule::remote_overlaps_count_once,
        {.name = "remote-overlaps-count-once",
         .doc =
             "Whether records that are stored more than once count once towards retention.bytes.",
         .source = "proposed fix to RLMExpirationTask.buildRetentionSizeData, not in Kafka",
         .read_in = "RLMExpirationTask.buildRetentionSizeData",
         .since = no_release,
         .off = "overlapping segments all count in full",
         .on = "a segment that overlaps a later one does not count",
         .judge = "tiered-log-start: records within retention.bytes are deleted"}));
    switches.push_back(row(
        rule::deep_truncation_rebuilds,
        {.name = "deep-truncation-rebuilds",
         .doc = "Whether a follower that truncates below its first local segment keeps its log "
                "start offset.",
         .source = "proposed fix to UnifiedLog.truncateTo, not in Kafka",
         .read_in = "UnifiedLog.truncateTo",
         .since = no_release,
         .off =
             "the log restarts at the truncation offset, without leader epochs or producer state",
         .on = "the log restarts at its log start offset, and is fetched or rebuilt from there",
         .judge = "tiered-replica-state, tiered-log-start: as leader, the replica deletes the "
                  "earlier remote segments"}));
    switches.push_back(row(
        rule::disabling_raises_follower_start,
        {.name = "disabling-raises-follower-start",
         .doc = "Whether followers raise their log start offset to their local log start offset "
                "when tiering is disabled.",
         .source =
             "proposed fix to TopicConfigHandler.maybeUpdateRemoteLogComponents, not in Kafka",
         .read_in = "TopicConfigHandler.maybeUpdateRemoteLogComponents",
         .since = no_release,
         .off = "only the leader does, although a follower may have fewer local segments",
         .on = "every replica does",
         .judge =
             "remote-read-correct: after a leader change, the log start offset is out of range"}));
}

}  // namespace odradek::kafka
