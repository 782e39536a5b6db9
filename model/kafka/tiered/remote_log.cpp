#include "model/kafka/tiered/remote_log.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"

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
        Offset const highest = proposed_fix(switches[rule::deletion_lowers_remote_offset])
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
        for (CachedSegment& cached : cache.list(entry.epoch))
            if (cached.segment->epochs.size() == 1 || seen.insert(cached.segment->id).second)
                all.push_back(std::move(cached));
    return all;
}

// From the log's first epoch on, both must have the same epochs with the same boundaries.
bool RemoteLog::matches_history(RemoteSegment const& segment) const
{
    auto const& history = log.epochs().entries();
    if (history.empty() || segment.to > log.end())
        return false;
    auto remote =
        std::find_if(segment.epochs.begin(), segment.epochs.end(),
                     [&](EpochStart const& entry) { return entry.epoch >= history.front().epoch; });
    if (remote == segment.epochs.end())
        return false;
    auto local = std::find_if(history.begin(), history.end(), [&](EpochEntry const& entry) {
        return entry.epoch == remote->epoch;
    });
    if (local == history.end() || (local != history.begin() && remote->start < local->start))
        return false;
    if (!switches[rule::overlapping_remote_segment_expires] && segment.from < history.front().start)
        return false;
    for (++local, ++remote; remote != segment.epochs.end(); ++local, ++remote)
        if (local == history.end() || local->epoch != remote->epoch ||
            local->start != remote->start)
            return false;
    return local == history.end() || segment.to <= local->start;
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
    for (CachedSegment const& cached : segments())
        if (cached.finished() && cached.segment->largest_timestamp.ms() >= timestamp_ms &&
            cached.segment->to > log.start() && matches_history(*cached.segment))
            return cached.segment;
    return {};
}

}  // namespace odradek::kafka::tiered
