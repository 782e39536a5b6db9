#include "model/kafka/tiered/metadata_cache.h"

#include <algorithm>
#include <iterator>

#include "sim/ensure.h"

namespace odradek::kafka::tiered {

Offset end_of_epoch_in(RemoteSegment const& segment, Epoch epoch)
{
    for (EpochStart const& entry : segment.epochs)
        if (entry.epoch > epoch)
            return entry.start;
    return segment.to;
}

static bool may_follow(RemoteSegmentState before, RemoteSegmentState after)
{
    return after == RemoteSegmentState::delete_finished
               ? before == RemoteSegmentState::delete_started
               : after >= before;
}

static void check_remote_segment(RemoteSegment const& segment)
{
    ENSURE(segment.from < segment.to && !segment.epochs.empty(),
           "a remote segment has offsets and a leader epoch");
    EpochStart const* previous = nullptr;
    for (EpochStart const& entry : segment.epochs) {
        ENSURE(segment.from <= entry.start && entry.start < segment.to,
               "the epochs of a remote segment start inside it");
        ENSURE(previous == nullptr ||
                   (previous->epoch < entry.epoch && previous->start <= entry.start),
               "the epochs of a remote segment are ascending");
        previous = &entry;
    }
}

bool MetadataCache::apply(RemoteSegmentRef const& segment, RemoteSegmentState state)
{
    auto const known = segments_.find(segment->id);
    if (known == segments_.end() ? state != RemoteSegmentState::copy_started
                                 : !may_follow(known->second.state, state))
        return false;
    check_remote_segment(*segment);
    ENSURE(known == segments_.end() || (known->second.segment->from == segment->from &&
                                        known->second.segment->to == segment->to),
           "a remote segment keeps its offsets");
    for (EpochStart const& entry : segment->epochs)
        epochs_[entry.epoch].apply(segment->id, state, entry.start,
                                   end_of_epoch_in(*segment, entry.epoch) - 1);
    if (state == RemoteSegmentState::delete_finished)
        segments_.erase(known);
    else
        segments_[segment->id] = {segment, state};
    return true;
}

void MetadataCache::EpochSegments::apply(RemoteSegmentId id, RemoteSegmentState state, Offset first,
                                         Offset last)
{
    switch (state) {
    case RemoteSegmentState::copy_finished:
        if (last >= highest) {  // It replaces the segments that it contains.
            for (auto it = readable.lower_bound(first); it != readable.end();
                 it = readable.erase(it))
                others.insert(it->second);
            highest = last;
        }
        readable[first] = id;
        [[fallthrough]];
    case RemoteSegmentState::delete_finished:
        others.erase(id);
        break;
    case RemoteSegmentState::delete_started:
        if (auto const it = readable.find(first); it != readable.end() && it->second == id)
            readable.erase(it);
        [[fallthrough]];
    case RemoteSegmentState::copy_started:
        others.insert(id);
        break;
    }
    auto const indexed = readable.find(first);
    ENSURE((indexed != readable.end() && indexed->second == id) ==
               (state == RemoteSegmentState::copy_finished),
           "a remote segment is readable only between its copy and its deletion");
    ENSURE(readable.empty() || readable.rbegin()->first <= highest + 1,
           "the highest offset of an epoch covers its readable segments");
}

std::vector<CachedSegment> MetadataCache::list(Epoch epoch) const
{
    std::vector<CachedSegment> all;
    auto const found = epochs_.find(epoch);
    if (found == epochs_.end())
        return all;
    for (auto const& [first, id] : found->second.readable)
        all.push_back(segments_.at(id));
    for (RemoteSegmentId const id : found->second.others)
        all.push_back(segments_.at(id));
    if (!found->second.others.empty())
        std::stable_sort(all.begin(), all.end(),
                         [](CachedSegment const& a, CachedSegment const& b) {
                             return a.segment->from < b.segment->from;
                         });
    return all;
}

std::vector<Epoch> MetadataCache::epochs() const
{
    std::vector<Epoch> all;
    for (auto const& entry : epochs_)
        all.push_back(entry.first);
    return all;
}

RemoteSegmentRef MetadataCache::find(Epoch epoch, Offset offset) const
{
    auto const found = epochs_.find(epoch);
    if (found == epochs_.end())
        return {};
    auto const after = found->second.readable.upper_bound(offset);
    if (after == found->second.readable.begin())
        return {};
    auto const& [segment, state] = segments_.at(std::prev(after)->second);
    ENSURE(state == RemoteSegmentState::copy_finished, "only a finished copy is read");
    return offset < end_of_epoch_in(*segment, epoch) ? segment : RemoteSegmentRef{};
}

Offset MetadataCache::highest_offset(Epoch epoch) const
{
    auto const found = epochs_.find(epoch);
    return found == epochs_.end() ? no_offset : found->second.highest;
}

Offset MetadataCache::highest_readable_offset(Epoch epoch) const
{
    auto const found = epochs_.find(epoch);
    if (found == epochs_.end() || found->second.readable.empty())
        return no_offset;
    return end_of_epoch_in(*segments_.at(found->second.readable.rbegin()->second).segment, epoch) -
           1;
}

}  // namespace odradek::kafka::tiered
