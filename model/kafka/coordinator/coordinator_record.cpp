#include "model/kafka/coordinator/coordinator_record.h"

#include <utility>

namespace odradek::kafka {

CoordinatorRecords::CoordinatorRecords(std::vector<CoordinatorRecord> list,
                                       std::int32_t base_sequence)
    : records(std::move(list)), base_sequence_(base_sequence)
{
    for (std::size_t i = 0; i < records.size(); ++i) {
        std::int32_t const value = records[i].value
                                       ? static_cast<std::int32_t>(records[i].value->bytes().size())
                                       : null_bytes;
        size_ += record_bytes(static_cast<std::int32_t>(i), 0,
                              static_cast<std::int32_t>(records[i].key.size()), value);
    }
}

KeyAndValue CoordinatorRecords::record(std::int32_t offset_delta) const
{
    CoordinatorRecord const& one = records[static_cast<std::size_t>(offset_delta)];
    return {one.key, one.value ? std::optional(one.value->bytes()) : std::nullopt};
}

std::optional<std::string> CoordinatorRecords::key(std::int32_t offset_delta) const
{
    return records[static_cast<std::size_t>(offset_delta)].key;
}

bool CoordinatorRecords::tombstone(std::int32_t offset_delta) const
{
    return !records[static_cast<std::size_t>(offset_delta)].value;
}

BatchRef make_coordinator_batch(std::vector<CoordinatorRecord> records, sim::Instant timestamp,
                                std::int32_t base_sequence)
{
    auto* batch = new RecordBatch;
    batch->record_count = static_cast<std::int32_t>(records.size());
    batch->base_timestamp = timestamp;
    batch->max_timestamp = timestamp;
    batch->contents = sim::share<CoordinatorRecords>(std::move(records), base_sequence);
    batch->size_bytes = static_cast<std::uint32_t>(batch_header_bytes + batch->contents->size());
    return BatchRef(batch);
}

CoordinatorRecords const* coordinator_records_of(RecordBatch const& batch)
{
    return dynamic_cast<CoordinatorRecords const*>(batch.contents.get());
}

}  // namespace odradek::kafka
