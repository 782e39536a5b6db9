// The known bugs of tiered storage.
#include "model/base/catalog/causes/cause_table.h"
#include "model/base/catalog/causes/invariant_sets.h"

namespace odradek::kafka {

constexpr CauseRow tiered_cause_rows[] = {
    {.name = "half-built-replica-leads",
     .title = "a partly rebuilt replica joins the ISR",
     .summary =
         "A replica whose rebuild from remote storage was interrupted joins the ISR without the "
         "earlier leader epochs and producers. As leader, it deletes the segments of those epochs.",
     .pattern = "a replica is in the ISR although its rebuild from remote storage did not finish",
     .breaks = broken_in_tiers,
     .also_breaks = broken_by_tiered_loss,
     .companion = "rebuild-downloads-first"},
    {.name = "reenabled-tiering-leaves-gap",
     .title = "re-enabled tiering skips local segments",
     .summary = "After tiered storage is disabled and enabled again, local segments whose remote "
                "copies were deleted still count as uploaded.",
     .pattern = "tiered storage is disabled after uploads, and enabled again",
     .breaks = broken_in_tiers,
     .also_breaks = broken_by_tiered_loss,
     .companion = "deletion-lowers-remote-offset"},
    {.name = "remote-offset-survives-truncation",
     .title = "truncation keeps the highest remote offset",
     .summary = "Truncation does not lower a replica's highest remote offset, so it deletes new "
                "records that were never uploaded.",
     .pattern = "a replica truncates below its highest remote offset",
     .breaks = broken_in_tiers,
     .also_breaks = broken_by_tiered_loss,
     .companion = "truncation-lowers-remote-offset"},
    {.name = "truncation-forgets-remote-log",
     .title = "a deep truncation forgets the remote log",
     .summary = "A follower that truncates below its first local segment forgets its log start "
                "offset and leader epochs. As leader, it deletes the earlier remote segments.",
     .pattern = "a replica truncates below its local log start offset",
     .breaks = broken_in_tiers,
     .also_breaks = broken_by_tiered_loss,
     .companion = "deep-truncation-rebuilds"},
    {.name = "remote-read-stops-at-epoch-end",
     .title = "a remote read returns discarded records",
     .summary = "A remote read continues to the end of its segment, even if an election discarded "
                "those records.",
     .pattern = "a remote read returns uploaded records that an election discarded"},
    {.name = "size-retention-finds-remote-offset",
     .title = "a new leader counts segments twice",
     .summary = "A new leader applies retention.bytes before it knows its highest remote offset, "
                "and counts the segments in both tiers twice.",
     .pattern = "a leader applies retention.bytes without a highest remote offset",
     .breaks = broken_in_tiers,
     .also_breaks = broken_by_tiered_loss,
     .settings = "retention.bytes",
     .workaround = "limit tiered topics with retention.ms instead of retention.bytes",
     .scope = CauseScope::topic},
    {.name = "remote-overlaps-count-once",
     .title = "overlapping segments count twice",
     .summary = "Records that are stored more than once, or are already deleted, count towards "
                "retention.bytes, so retention deletes too much.",
     .pattern = "a leader applies retention.bytes while segments overlap or lie below the log "
                "start offset",
     .breaks = broken_in_tiers,
     .also_breaks = broken_by_tiered_loss,
     .settings = "retention.bytes",
     .workaround = "limit tiered topics with retention.ms instead of retention.bytes",
     .scope = CauseScope::topic},
    {.name = "deleted-topic-leaks-segments",
     .title = "a deleted topic leaves remote segments",
     .summary = "When a topic is deleted or its tiered storage is disabled, only the current "
                "leader tries to delete the remote segments, and only once.",
     .pattern = "segments remain after their topic was deleted or its tiered storage was disabled",
     .companion = "remote-deletion-is-retried"},
    {.name = "upload-outlives-deletion",
     .title = "an upload completes after its deletion",
     .summary =
         "Nothing fences an upload, so it can complete after its segment was recorded as deleted.",
     .pattern = "an upload completes after the deletion of its segment began"},
    {.name = "deletion-retry-waits-for-retention",
     .title = "a failed remote deletion is not retried",
     .summary = "Expiration stops at the first segment that it keeps, so it does not retry the "
                "failed deletion of a later one.",
     .pattern = "a segment whose deletion failed follows a segment that is retained"},
    {.name = "lookup-stops-at-deleted-segment",
     .title = "a timestamp lookup stops at deleted records",
     .summary = "A lookup by timestamp searches only the first matching segment, even if its "
                "matching records are below the log start offset.",
     .pattern = "a lookup by timestamp fails while a local segment matches only below the log "
                "start offset"},
    {.name = "remote-read-races-deletion",
     .title = "a remote read misses aborted transactions",
     .summary = "If the log start offset passes a remote read in progress, the read misses the "
                "aborted transactions in later segments.",
     .pattern = "the log start offset passes a remote read, which returns aborted records; only "
                "G1a fails"},
    {.name = "remote-segment-shadowed",
     .title = "one remote segment hides another",
     .summary = "Two leaders can upload the same offsets. If one segment lies within the other, "
                "the metadata cache can lose track of the longer one.",
     .pattern = "a finished segment starts within another one and ends no later"},
    {.name = "former-leader-expires-segments",
     .title = "a former leader deletes remote segments",
     .summary = "Nothing fences the retention of a former leader, so it can delete remote segments "
                "above its successor's log start offset.",
     .pattern = "a leader's retention takes effect in a later leader epoch"},
    {.name = "remote-deletion-blocks-metadata",
     .title = "a remote deletion blocks metadata updates",
     .summary = "A broker applies no cluster metadata while it deletes all remote segments of a "
                "partition, even if the deletion itself waits for that metadata.",
     .pattern = "a broker is still deleting a whole remote log at the end of the run; only "
                "liveness invariants fail"},
    {.name = "rebuild-accepts-empty-store",
     .title = "an empty follower waits for a segment that does not exist",
     .summary = "With KIP-1023, an empty follower needs the remote segment before the log start "
                "offset, which does not exist.",
     .breaks = "tiering-progress replicas-identical-after-settle"},
    {.name = "max-timestamp-searches-remote",
     .title = "the largest timestamp ignores remote segments",
     .summary = "ListOffsets for the largest timestamp ignores remote segments.",
     .ticket = "KAFKA-17552",
     .breaks = "tiered.max-timestamp-offset tiered-offset-lookup"},
    {.name = "metadata-manager-failure-exits",
     .title = "a broker runs on without tiered storage",
     .breaks = "tiering-progress"},
    {.name = "disabling-raises-follower-start",
     .title = "a follower advertises records that it no longer has",
     .breaks = "remote-read-correct"},
};

std::span<CauseRow const> tiered_causes() { return tiered_cause_rows; }

}  // namespace odradek::kafka
