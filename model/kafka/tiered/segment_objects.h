// The objects that a broker uploads for one segment. Source: LogSegmentData.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "model/base/messages/remote_store.h"
#include "model/kafka/log/leader_epoch_cache.h"
#include "model/kafka/log/producer_snapshot.h"
#include "model/kafka/log/segment.h"

namespace odradek::kafka::tiered {

struct SegmentObjects final : RemoteObjects {
    SegmentObjects(RemoteSegmentRef segment, LogSegment contents)
        : metadata(std::move(segment)), log(std::move(contents))
    {
    }

    BatchRef batch(std::size_t index) const
    {
        auto const found = damaged.find(index);
        return found != damaged.end() ? found->second : log.batches()[index].batch;
    }
    std::uint64_t offset_index_bytes() const
    {
        return log.offset_index().entries().size() * OffsetIndexEntry::bytes;
    }
    std::uint64_t time_index_bytes() const
    {
        return log.time_index().entries().size() * TimeIndexEntry::bytes;
    }
    std::uint64_t txn_index_bytes() const
    {
        return log.txn_index().entries().size() * AbortedTxn::bytes;
    }
    std::uint64_t index_bytes() const
    {
        return offset_index_bytes() + time_index_bytes() + txn_index_bytes();
    }

    RemoteSegmentRef metadata;
    LogSegment log;  // The batches and indexes. Its file IDs have no meaning.
    std::map<std::size_t, BatchRef> damaged;  // By index: the batches that were corrupt on disk.
    std::vector<EpochEntry> epochs;  // The leader epoch cache up to the end of the segment.
    std::vector<ProducerEntry> producers;
};
using SegmentObjectsRef = sim::Ref<SegmentObjects>;

inline SegmentObjectsRef objects_of(RemotePayload const& payload)
{
    return SegmentObjectsRef(static_cast<SegmentObjects const*>(payload.objects.get()));
}

}  // namespace odradek::kafka::tiered
