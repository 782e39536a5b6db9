#include "model/check/storage/removals.h"

#include <algorithm>

#include "model/base/observations/clients.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka::check {

namespace {

// Adds the offsets in [from, to) at which `kept` has no record.
void add_gaps(OffsetRanges& gaps, std::vector<BatchRef> const& kept, Offset from, Offset to)
{
    auto const keep = [&](Offset begin, Offset end) {
        if (from < begin && gaps.end_from(from.value) < begin.value)
            gaps.add(from.value, begin.value);
        from = std::max(from, end);
    };
    for (BatchRef const& batch : kept)
        if (!batch->kept)
            keep(batch->base_offset, batch->end_offset());
        else
            for (std::int32_t index = 0; index < batch->record_count; ++index)
                keep(batch->offset(index), batch->offset(index) + 1);
    keep(to, to);
}

}  // namespace

void Removals::see(Fact const& fact)
{
    if (auto const* compacted = get_if<LogCompacted>(&fact.is)) {
        Partition& partition = partitions_[compacted->partition];
        partition.compacted = true;
        add_gaps(partition.removed, compacted->batches, compacted->from, compacted->to);
    } else if (auto const* recovered = get_if<LogRecovered>(&fact.is)) {
        // Recovery completes a cleaning that a crash interrupted; no LogCompacted reports that.
        auto const entry = partitions_.find(recovered->partition);
        if (entry != partitions_.end() && entry->second.compacted)
            add_gaps(entry->second.removed, recovered->batches, recovered->log_start,
                     recovered->log_end);
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact.is)) {
        partitions_[segment->partition].removed.add(0, segment->to.value);
    } else if (auto const* raised = get_if<LogStartRaised>(&fact.is)) {
        Partition& partition = partitions_[raised->partition];
        partition.removed.add(0, raised->to.value);
        if (raised->reason == LogStartReason::client_record_deletion ||
            raised->reason == LogStartReason::tiering_disabled)
            partition.deleted_to = std::max(partition.deleted_to, raised->to);
    } else if (auto const* request = get_if<DeletionAsked>(&fact.is)) {
        Offset& deleted_to = partitions_[request->partition].deleted_to;
        deleted_to = std::max(deleted_to, request->offset);
    }
}

std::pair<Offset, Offset> Removals::expired(TopicPartition partition) const
{
    auto const entry = partitions_.find(partition);
    if (entry == partitions_.end() || entry->second.compacted)
        return {};
    return {entry->second.deleted_to, Offset{entry->second.removed.end_from(0)}};
}

OffsetRanges const& Removals::of(TopicPartition partition) const
{
    static OffsetRanges const none;
    auto const entry = partitions_.find(partition);
    return entry != partitions_.end() ? entry->second.removed : none;
}

}  // namespace odradek::kafka::check
