// Tracks the offsets that each group or standalone consumer received. Comparing them with the
// acknowledged writes shows which records were never received, and why. It uses only observations,
// and never affects the run.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/protocol/types.h"
#include "model/check/by_partition.h"
#include "model/check/clients/readers.h"
#include "model/check/offset_ranges.h"
#include "model/cluster/result.h"

namespace odradek::kafka {

class Receipts {
public:
    void observe(Observation const& observation);

    using Reader = check::ReaderName;
    // The current state of an acknowledged record.
    enum class RecordStatus : std::uint8_t { present, deleted, compacted };
    // Why the reader never received the record; nullopt if it did.
    std::optional<ReceiptResult::Why> missed(Reader const& reader, TopicPartition partition,
                                             std::int64_t offset, RecordStatus status) const;
    // The number of offsets in [from, to) that the reader received.
    std::int64_t received(Reader const& reader, TopicPartition partition, std::int64_t from,
                          std::int64_t to) const;

private:
    // Offsets that the consumer moved past without receiving them.
    struct Skipped {
        std::int64_t from{0};
        std::int64_t to{0};
        ReceiptResult::Why reason{};
    };
    struct Received {
        check::OffsetRanges offsets;
        std::int64_t furthest{0};  // The end of all delivered or skipped offsets.
        bool had_position{false};
        std::vector<Skipped> skipped;
    };

    Received& received_by(std::uint32_t client, TopicPartition partition);
    void skip_to(std::uint32_t client, TopicPartition partition, std::int64_t position,
                 ReceiptResult::Why reason);
    Received const* find(Reader const& reader, TopicPartition partition) const;

    check::Readers<check::ByPartition<Received>> received_;
    check::ByPartition<std::int64_t> log_starts_;  // The highest of any replica so far.
};

}  // namespace odradek::kafka
