// The records that a partition's leaders have appended, including those that were deleted since,
// and the outcome of their transactions.
#pragma once

#include <cstdint>
#include <map>

#include "model/base/observations/replicas.h"
#include "model/check/share/range_map.h"
#include "model/check/share/reporter.h"

namespace odradek::kafka::share_check {

struct LogEntry {
    enum class Kind : std::uint8_t { no_record, committed, open, aborted };

    Kind kind{Kind::no_record};
    Epoch epoch{no_epoch};  // Distinguishes the records at an offset that was truncated and reused.
    ProducerId producer{no_producer};  // While the transaction is open.

    bool operator==(LogEntry const&) const = default;
};

class LogHistory {
public:
    // Returns false for an outdated election.
    bool on_leader(BecameLeader const& leader, Stamp now);
    bool has_had_leader() const { return epoch_ != no_epoch; }
    void on_append(RecordBatch const& batch);
    void on_high_watermark(HighWatermarkAdvanced const& advance);
    // The leader's log at the end of the run overrides the observations.
    void on_final_log(check::ReplicaEnd const& leader);

    RangeMap<LogEntry> const& entries() const { return entries_; }
    Offset high_watermark() const { return high_watermark_; }
    Offset highest_committed() const { return highest_committed_; }  // Under any leader.
    std::int32_t largest_batch() const { return largest_batch_; }
    // The last election that lost committed records.
    check::Proof const& truncation() const { return truncation_; }

private:
    void add(RecordBatch const& batch);

    RangeMap<LogEntry> entries_;
    std::map<ProducerId, Offset> open_since_;
    Epoch epoch_{no_epoch};
    Offset high_watermark_;
    Offset highest_committed_;
    std::int32_t largest_batch_{1};
    check::Proof truncation_;
};

}  // namespace odradek::kafka::share_check
