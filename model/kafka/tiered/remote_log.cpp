#include "model/kafka/tiered/remote_log.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/base/switches/proposed.h"

namespace odradek::kafka::tiered {

Offset RemoteLog::first_offset() const
{
    for (EpochEntry const& entry : log.epochs().entries())
        if (std::vector<CachedSegment> const listed = cache.list(entry.epoch); !listed.empty())
            return listed.front().segment->from;
    return log.local_start();
}

Offset RemoteLog::highest_offset() const
{
    Offset end = log.end();
    auto const& entries = log.epochs().entries();
    for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
        Offset const highest = proposed_fix(switches.deletion_lowers_remote_offset)
                                   ? cache.highest_readable_offset(entry->epoch)
                                   : cache.highest_offset(entry->epoch);
        if (highest != no_offset)
            return std::min(highest, end - 1);
        end = entry->start;
    }
    return no_offset;
}

std::vector<CachedSegment> RemoteLog::segments() const
{
    std::vector<CachedSegment> all;
    std::set<RemoteSegmentId> seen;  // Only those that several epochs list.
    for (EpochEntry const& entry : log.epochs().entries())
        for (CachedSegment& one : cache.list(entry.epoch))
            if (one.segment->epochs.size() == 1 || seen.insert(one.segment->id).second)
                all.push_back(std::move(one));
    return all;
}

// From the log's first epoch on, both must have the same epochs with the same boundaries.
bool RemoteLog::matches_history(RemoteSegment const& segment) const
{
    auto const& history = log.epochs().entries();
    if (history.empty() || segment.to > log.end())
        return false;
    auto theirs =
        std::find_if(segment.epochs.begin(), segment.epochs.end(),
                     [&](EpochStart const& one) { return one.epoch >= history.front().epoch; });
    if (theirs == segment.epochs.end())
        return false;
    auto ours = std::find_if(history.begin(), history.end(),
                             [&](EpochEntry const& one) { return one.epoch == theirs->epoch; });
    if (ours == history.end() || (ours != history.begin() && theirs->start < ours->start))
        return false;
    if (!switches.overlapping_remote_segment_expires && segment.from < history.front().start)
        return false;
    for (++ours, ++theirs; theirs != segment.epochs.end(); ++ours, ++theirs)
        if (ours == history.end() || ours->epoch != theirs->epoch || ours->start != theirs->start)
            return false;
    return ours == history.end() || segment.to <= ours->start;
}

RemoteSegmentRef RemoteLog::next_with_aborted(Offset from) const
{
    Epoch const first = log.epochs().epoch_at(from);
    for (EpochEntry const& entry : log.epochs().entries()) {
        if (first == no_epoch || entry.epoch < first)
            continue;
        RemoteSegmentRef segment = cache.find(entry.epoch, std::max(entry.start, from));
        while (segment && !segment->has_aborted)
            segment = cache.find(entry.epoch, segment->to);
        if (segment)
            return segment;
    }
    return {};
}

RemoteSegmentRef RemoteLog::first_at_time(std::int64_t timestamp_ms) const
{
    if (log.epochs().epoch_at(log.start()) == no_epoch)
        return {};
    for (CachedSegment const& one : segments())
        if (one.finished() && one.segment->largest_timestamp.ms() >= timestamp_ms &&
            one.segment->to > log.start() && matches_history(*one.segment))
            return one.segment;
    return {};
}

}  // namespace odradek::kafka::tiered
