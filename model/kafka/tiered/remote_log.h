// The remote segments of a partition, seen through one replica's leader epoch cache. Segments of a
// different history, as after an unclean election, do not belong to it. Source: RemoteLogManager.
#pragma once

#include <cstdint>
#include <vector>

#include "model/base/switches/switches.h"
#include "model/kafka/log/log.h"
#include "model/kafka/tiered/metadata_cache.h"

namespace odradek::kafka::tiered {

struct RemoteLog {
    MetadataCache const& cache;
    Log const& log;
    ProtocolSwitches const& switches;

    // findLogStartOffset
    Offset first_offset() const;
    // findHighestRemoteOffset; -1 if there is none.
    Offset highest_offset() const;
    // The segments that share an epoch with the log, in any state, by epoch and then by offset.
    std::vector<CachedSegment> segments() const;
    // isRemoteSegmentWithinLeaderEpochs
    bool matches_history(RemoteSegment const& segment) const;

    // The following return null if there is no such segment.
    RemoteSegmentRef segment_at(Offset offset) const
    {
        return cache.find(log.epochs().epoch_at(offset), offset);
    }
    RemoteSegmentRef next_with_aborted(Offset from) const;
    RemoteSegmentRef first_at_time(std::int64_t timestamp_ms) const;
};

}  // namespace odradek::kafka::tiered
