#include "model/check/tiered/partition_tiers.h"

#include <algorithm>
#include <iterator>

namespace odradek::kafka::tiered {

void EpochHistory::append(RecordBatch const& batch)
{
    end_at(batch.base_offset);
    if (starts_.empty() || starts_.back().epoch != batch.leader_epoch)
        starts_.push_back({batch.leader_epoch, batch.base_offset});
    end_ = batch.end_offset();
}

void EpochHistory::end_at(Offset end)
{
    while (!starts_.empty() && starts_.back().start >= end)
        starts_.pop_back();
    end_ = end;
}

std::vector<EpochStart>::const_iterator EpochHistory::after(Offset offset) const
{
    return std::partition_point(starts_.begin(), starts_.end(),
                                [&](EpochStart const& entry) { return entry.start <= offset; });
}

Epoch EpochHistory::epoch_at(Offset offset) const
{
    auto const next = after(offset);
    return next == starts_.begin() || offset >= end_ ? no_epoch : std::prev(next)->epoch;
}

Offset EpochHistory::end_of_epoch_at(Offset offset) const
{
    auto const next = after(offset);
    return next == starts_.end() ? end_ : next->start;
}

Offset TrackedSegment::shared_end(EpochHistory const& log, Offset offset) const
{
    for (auto const& [epoch, span] : epochs) {
        if (span.to <= offset)
            continue;
        offset = std::max(offset, span.from);
        if (log.epoch_at(offset) != epoch)
            return offset;
        if (Offset const end = log.end_of_epoch_at(offset); end < span.to)
            return end;
    }
    return metadata->to;
}

TrackedSegment& PartitionTiers::track(RemoteSegmentRef const& segment)
{
    longest_ = std::max(longest_, segment->to - segment->from);
    TrackedSegment& tracked = segments_[{segment->to, segment->id}];
    tracked.metadata = segment;
    return tracked;
}

EpochHistory const& PartitionTiers::history(BrokerId broker) const
{
    auto const found = replicas.find(broker);
    return found != replicas.end() ? found->second.history : newest;
}

std::vector<TrackedSegment const*> PartitionTiers::segments_at(Offset offset) const
{
    std::vector<TrackedSegment const*> found;
    for (auto at = segments_.lower_bound({offset + 1, RemoteSegmentId{0}});
         at != segments_.end() && at->first.first <= offset + longest_; ++at)
        if (at->second.metadata->from <= offset)
            found.push_back(&at->second);
    return found;
}

std::vector<PartitionTiers::Piece> PartitionTiers::remote_pieces(BrokerId broker,
                                                                 OffsetSpan span) const
{
    EpochHistory const& log = history(broker);
    std::vector<Piece> pieces;
    for (Offset offset = span.from; offset < span.to; offset = pieces.back().to) {
        Piece best{{offset, offset}, nullptr};
        for (TrackedSegment const* const segment : segments_at(offset))
            if (Offset const end = std::min(segment->shared_end(log, offset), span.to);
                segment->readable() && end > best.to)
                best = {{offset, end}, segment};
        if (best.segment == nullptr) {
            best.to = span.to;
            for (auto at = segments_.lower_bound({offset + 1, RemoteSegmentId{0}});
                 at != segments_.end() && at->first.first <= best.to + longest_; ++at)
                if (at->second.readable() && at->second.metadata->from > offset)
                    best.to = std::min(best.to, at->second.metadata->from);
        }
        if (!pieces.empty() && pieces.back().segment == best.segment)
            pieces.back().to = best.to;
        else
            pieces.push_back(best);
    }
    return pieces;
}

std::vector<OffsetSpan> PartitionTiers::remote_gaps(BrokerId broker, OffsetSpan span) const
{
    std::vector<OffsetSpan> gaps;
    for (Piece const& piece : remote_pieces(broker, span))
        if (piece.segment == nullptr)
            gaps.push_back({piece.from, piece.to});
    return gaps;
}

template <class List>
static bool scan_batches(List const& list, OffsetSpan span,
                         PartitionTiers::BatchVisitor const& visit)
{
    auto entries = list.one_by_one();
    for (std::size_t i = 0; i < entries.size() && entries[i].base < span.to; ++i)
        if (entries[i].batch->end_offset() > span.from && !visit(entries[i].batch))
            return false;
    return true;
}

bool PartitionTiers::scan_remote(BrokerId broker, OffsetSpan span, BatchVisitor const& visit) const
{
    for (Piece const& piece : remote_pieces(broker, span))
        if (piece.segment != nullptr && !scan_batches(piece.segment->batches, piece, visit))
            return false;
    return true;
}

bool PartitionTiers::scan(BrokerId broker, Log const& log, OffsetSpan span,
                          BatchVisitor const& visit) const
{
    if (!scan_remote(broker, {span.from, std::min(span.to, first_on_disk(log))}, visit))
        return false;
    for (LogSegment const& segment : log.segments())
        if (span.from < span.to && segment.end() > span.from && segment.base() < span.to &&
            !scan_batches(segment.batches(), span, visit))
            return false;
    return true;
}

std::int64_t PartitionTiers::bytes_from(BrokerId broker, Log const& log, Offset offset) const
{
    std::uint64_t bytes = 0;
    auto const add = [&](BatchRef const& batch) {
        bytes += batch->size_bytes;
        return true;
    };
    for (Piece const& piece : remote_pieces(broker, {offset, first_on_disk(log)})) {
        if (piece.segment == nullptr)
            continue;
        RemoteSegment const& whole = *piece.segment->metadata;
        if (piece.from == whole.from && piece.to == whole.to)
            bytes += whole.bytes;
        else
            scan_batches(piece.segment->batches, piece, add);
    }
    for (LogSegment const& segment : log.segments())
        if (segment.base() >= offset)
            bytes += segment.size_bytes();
        else if (segment.end() > offset)
            scan_batches(segment.batches(), {offset, segment.end()}, add);
    return static_cast<std::int64_t>(bytes);
}

}  // namespace odradek::kafka::tiered
