#include "model/base/observations/replicas.h"
#include "model/check/clients/sequences.h"

#include <map>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::check {

void SequenceLaws::see(Fact const& fact)
{
    if (auto const* compacted = get_if<LogCompacted>(&fact.is))
        compacted_.insert(compacted->partition);
}

void SequenceLaws::finish(ClusterEnd const& end, Ledger& ledger, Names const& names,
                          Verdicts& verdicts) const
{
    // Of a batch; who kept the batch itself would have a copy made of each that is unpacked.
    struct Written {
        Offset base_offset;
        std::int64_t base_sequence;
        std::int32_t record_count;
        std::int16_t producer_epoch;
    };
    for (PartitionEnd const& partition : end.partitions) {
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr || compacted_.contains(partition.partition))
            continue;
        std::map<ProducerId, Written> last;
        for (BatchRef const& batch : leader->batches.one_by_one()) {
            // Some external clients send a sequence number without a producer ID or epoch.
            if (batch->base_sequence < 0 || batch->damaged ||
                (batch->external() && (batch->producer_id.value < 0 || batch->producer_epoch < 0)))
                continue;
            Written const written{batch->base_offset, batch->base_sequence, batch->record_count,
                                  batch->producer_epoch};
            auto const [known, first] = last.try_emplace(batch->producer_id, written);
            if (first)
                continue;
            Written const before = std::exchange(known->second, written);
            verdicts.exercised(law("sequences-contiguous"));
            std::int64_t const expected =
                batch->producer_epoch == before.producer_epoch
                    ? (before.base_sequence + before.record_count) & INT32_MAX
                    : 0;
            if (batch->producer_epoch < before.producer_epoch || batch->base_sequence != expected)
                verdicts.violated(
                    law("sequences-contiguous"),
                    violation_of(
                        partition.partition, {end.time, 0}, 1,
                        fmt::format("{}: the batch at offset {} starts with sequence {} for "
                                    "producer {} (epoch {}), but the producer's previous batch, at "
                                    "offset {}, ends with sequence {} (epoch {})",
                                    names.partition(partition.partition), batch->base_offset.value,
                                    batch->base_sequence, batch->producer_id.value,
                                    batch->producer_epoch, before.base_offset.value,
                                    before.base_sequence + before.record_count - 1,
                                    before.producer_epoch),
                        ledger.arrival_of(*batch, partition.partition, names)));
        }
    }
}

}  // namespace odradek::kafka::check
