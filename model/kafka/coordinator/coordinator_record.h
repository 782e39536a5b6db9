// What coordinators write into their partition of an internal topic: records of a key and a value,
// or a tombstone. What they know is the fold of these. Source:
// org.apache.kafka.coordinator.common.runtime.CoordinatorRecord, TransactionLog.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/record/record.h"

namespace odradek::kafka {

// A value as its coordinator reads it, and the bytes that stand for it.
class CoordinatorValue : public sim::Shared {
public:
    virtual std::string bytes() const = 0;
};

struct CoordinatorRecord {
    std::string name;                  // What it is of: a transactional id, a group.
    std::string key;                   // Bytes.
    sim::Ref<CoordinatorValue> value;  // Empty: a tombstone.
};

class CoordinatorRecords final : public BatchContents {
public:
    explicit CoordinatorRecords(std::vector<CoordinatorRecord> list,
                                std::int32_t base_sequence = -1);
    std::vector<CoordinatorRecord> records;

    std::uint64_t size() const override { return size_; }
    KeyAndValue record(std::int32_t offset_delta) const override;
    std::optional<std::string> key(std::int32_t offset_delta) const override;
    bool tombstone(std::int32_t offset_delta) const override;
    std::int32_t base_sequence() const override { return base_sequence_; }

private:
    std::uint64_t size_{0};
    std::int32_t base_sequence_;
};

// A batch of them, not compressed and of no producer; the leader stamps it.
BatchRef make_coordinator_batch(std::vector<CoordinatorRecord> records, sim::Instant timestamp,
                                std::int32_t base_sequence = -1);
// As the batch was written. Null when it is not of a coordinator.
CoordinatorRecords const* coordinator_records_of(RecordBatch const& batch);
// Calls `see` with each record that compaction has left of the batch, in order.
template <class See>
void for_each_coordinator_record(RecordBatch const& batch, See&& see)
{
    if (CoordinatorRecords const* const written = coordinator_records_of(batch))
        for (std::int32_t place = 0; place < batch.record_count; ++place)
            see(written->records[static_cast<std::size_t>(batch.offset_delta(place))]);
}

}  // namespace odradek::kafka
