// Marks the records of one partition that retention, compaction or an operator removed. A record is
// marked only if a log held it at that moment. So a record that was lost stays lost when the log
// start later passes its offset, when its key is written again, or when its topic is deleted.
#pragma once

#include <optional>

#include "model/check/records/sent_batches.h"
#include "model/check/replication/ledger.h"

namespace odradek::kafka::check {

class RemovalMarker {
public:
    // The partition of an observation that see() needs; nullopt for all others.
    static std::optional<TopicPartition> partition_of(Observation const& observation);
    // `ledger` must not have seen the observation yet.
    void see(Observation const& observation, PartitionLedger& ledger, SentBatches& sends);
    void delete_topic(Moment at, PartitionLedger& ledger, SentBatches& sends) const;
    // The ledger does not cover the remote tier, so TierChecker reports intended removals here.
    void remove_tiered(RecordBatch const& batch, Offset from, Offset to, Marks cause,
                       SentBatches& sends);
    // Records offsets that tiered storage lost. A later deletion does not excuse that loss.
    void lose_tiered(Offset from, Offset to) { lost_.add(from.value, to.value); }
    // At the end of the run; `leader` may be null.
    void finish(ReplicaEnd const* leader, PartitionLedger& ledger, SentBatches& sends);

    bool compacted() const { return compacted_; }
    // Consumers cannot be expected to read below this offset.
    Offset retained_from() const { return retained_from_; }
    // The highest log start that a leader has had. A follower's retention alone excuses no loss.
    Offset leader_start() const { return leader_start_; }

private:
    void delete_range(Mirror const& log, Offset from, Offset to, Marks cause,
                      PartitionLedger& ledger, SentBatches& sends);

    OffsetRanges lost_;
    bool compacted_{false};
    bool cleaner_unobserved_{false};  // A real broker does not report the records that it drops.
    Offset retained_from_{0};
    Offset leader_start_{0};
    Offset marked_to_{0};        // The current leader's log is marked up to here.
    Offset requested_to_{0};     // Operators asked to delete up to here,
    bool requested_all_{false};  // or up to the high watermark.
};

}  // namespace odradek::kafka::check
