// The true contents of one partition's tiers, derived from appends and uploads. It uses neither a
// broker's leader epoch cache nor its metadata lookups, because both can be wrong.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "model/base/observations/tiered.h"
#include "model/check/verdicts.h"
#include "model/kafka/log/log.h"

namespace odradek::kafka::tiered {

// The leader epoch of every offset of a log. An offset and its epoch identify a record.
class EpochHistory {
public:
    void append(RecordBatch const& batch);
    void end_at(Offset end);

    Offset end() const { return end_; }
    Epoch epoch_at(Offset offset) const;
    Offset end_of_epoch_at(Offset offset) const;
    bool contains(RecordBatch const& batch) const
    {
        return epoch_at(batch.base_offset) == batch.leader_epoch;
    }

private:
    std::vector<EpochStart>::const_iterator after(Offset offset) const;

    std::vector<EpochStart> starts_;
    Offset end_{0};
};

struct OffsetSpan {
    Offset from;
    Offset to;  // Exclusive.
};

// One attempt to upload a segment.
struct TrackedSegment {
    RemoteSegmentRef metadata;
    RemoteSegmentState state{};  // The furthest that any broker has read.
    bool stored{false};
    sim::LongList<StoredBatch> batches;
    std::vector<std::pair<Epoch, OffsetSpan>> epochs;  // The leader epochs of `batches`.
    check::Proof upload;
    check::Proof deletion;

    bool readable() const { return stored && state == RemoteSegmentState::copy_finished; }
    // The end of the records from `offset` on that also belong to `log`.
    Offset shared_end(EpochHistory const& log, Offset offset) const;
};

class PartitionTiers {
public:
    struct Replica {
        EpochHistory history;
        BrokerId leader{no_broker};
        Offset local_start{0};
        // The steps of a rebuild that has not finished.
        check::Proof emptied;
        check::Proof failed;
        check::Proof joined;
        check::Proof truncated;
        bool rebuilt{false};               // Since it was last in the ISR.
        std::uint64_t failed_rebuilds{0};  // Since its last append.
    };
    // A range of a log, and the remote segment that has it. Null: no segment has it.
    struct Piece : OffsetSpan {
        TrackedSegment const* segment;
    };
    // Returns false to end the scan.
    using BatchVisitor = std::function<bool(BatchRef const&)>;
    using Segments = std::map<std::pair<Offset, RemoteSegmentId>, TrackedSegment>;  // By end.

    TrackedSegment& track(RemoteSegmentRef const& segment);
    Segments const& segments() const { return segments_; }
    EpochHistory const& history(BrokerId broker) const;
    std::vector<TrackedSegment const*> segments_at(Offset offset) const;

    std::vector<Piece> remote_pieces(BrokerId broker, OffsetSpan span) const;
    std::vector<OffsetSpan> remote_gaps(BrokerId broker, OffsetSpan span) const;
    // Both return false if the visitor ended the scan.
    bool scan_remote(BrokerId broker, OffsetSpan span, BatchVisitor const& visit) const;
    bool scan(BrokerId broker, Log const& log, OffsetSpan span, BatchVisitor const& visit) const;
    // The size of a replica's log from `offset` on, with each offset counted once.
    std::int64_t bytes_from(BrokerId broker, Log const& log, Offset offset) const;

    std::map<BrokerId, Replica> replicas;
    std::vector<BrokerId> isr;
    Epoch newest_epoch{no_epoch};
    EpochHistory newest;          // The log of the leader in `newest_epoch`.
    Offset released{0};           // Retention or an operator gave up all offsets below it.
    Offset highest_released{0};   // An unclean election can lower `released`.
    check::OffsetRanges missing;  // Already reported as being in neither tier.
    check::OffsetRanges skipped;  // Already reported as wrongly passed by the log start offset.
    sim::Instant changed_at;      // The last commit, upload or deletion.
    bool ever_tiered{false};
    bool disabled{false};
    bool deleted{false};

private:
    Segments segments_;
    std::int64_t longest_{0};  // The most offsets in one segment.
};

inline Offset first_on_disk(Log const& log) { return log.segments().front().base(); }

}  // namespace odradek::kafka::tiered
