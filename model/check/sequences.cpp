#include "model/check/sequences.h"
#include "model/observations/replicas.h"

#include <map>

#include <fmt/format.h>

namespace odradek::kafka::check {

void SequenceLaws::see(Fact const& fact)
{
    if (auto const* compacted = get_if<LogCompacted>(&fact.is))
        compacted_.insert(compacted->partition);
}

void SequenceLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const
{
    for (PartitionEnd const& partition : end.partitions) {
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr || compacted_.contains(partition.partition))
            continue;
        std::map<ProducerId, BatchRef> last;
        for (BatchRef const& batch : leader->batches.one_by_one()) {
            if (batch->base_sequence < 0 || batch->damaged)
                continue;
            auto const [known, first] = last.try_emplace(batch->producer_id, batch);
            if (first)
                continue;
            RecordBatch const& before = *known->second;
            verdicts.exercised(law("sequences-contiguous"));
            std::int32_t const expected = batch->producer_epoch == before.producer_epoch
                                              ? before.base_sequence + before.record_count
                                              : 0;
            if (batch->producer_epoch < before.producer_epoch || batch->base_sequence != expected)
                verdicts.violated(
                    law("sequences-contiguous"),
                    violation_of(
                        partition.partition, {end.time, 0}, 1,
                        fmt::format(
                            "{}: the batch at offset {} begins with sequence {} of producer "
                            "{} (epoch {}), but the batch of that producer before it, at "
                            "offset {}, ends with sequence {} (epoch {})",
                            names.partition(partition.partition), batch->base_offset.value,
                            batch->base_sequence, batch->producer_id.value, batch->producer_epoch,
                            before.base_offset.value,
                            before.base_sequence + before.record_count - 1,
                            before.producer_epoch)));
            known->second = batch;
        }
    }
}

}  // namespace odradek::kafka::check
