// One broker's view of the remote segments of one partition, built from the metadata topic.
// Sources: RemoteLogMetadataCache, RemoteLogLeaderEpochState.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "model/base/observations/tiered.h"

namespace odradek::kafka::tiered {

struct CachedSegment {
    RemoteSegmentRef segment;
    RemoteSegmentState state{};

    bool finished() const { return state == RemoteSegmentState::copy_finished; }
};

// The exclusive end of the records of `epoch` in the segment.
Offset end_of_epoch_in(RemoteSegment const& segment, Epoch epoch);

class MetadataCache {
public:
    // False if the record is dropped, because the state cannot follow the current one.
    bool apply(RemoteSegmentRef const& segment, RemoteSegmentState state);

    // All segments whose deletion has not finished.
    std::map<RemoteSegmentId, CachedSegment> const& segments() const { return segments_; }
    // Those with records of the epoch, by first offset.
    std::vector<CachedSegment> list(Epoch epoch) const;
    std::vector<Epoch> epochs() const;
    // The readable segment that has the offset in that epoch, or null.
    RemoteSegmentRef find(Epoch epoch, Offset offset) const;
    // The highest offset of the epoch that was ever uploaded, or -1.
    Offset highest_offset(Epoch epoch) const;
    // The same among the segments that are still readable.
    Offset highest_readable_offset(Epoch epoch) const;

private:
    struct EpochSegments {
        std::map<Offset, RemoteSegmentId> readable;  // By the epoch's first offset in the segment.
        std::set<RemoteSegmentId> others;            // Being copied or deleted, or superseded.
        Offset highest{no_offset};

        void apply(RemoteSegmentId id, RemoteSegmentState state, Offset first, Offset last);
    };

    std::map<RemoteSegmentId, CachedSegment> segments_;
    std::map<Epoch, EpochSegments> epochs_;
};

}  // namespace odradek::kafka::tiered
