// What consumers were given, record by record: by group, or by reader outside any. From it, and
// from what producers were told is written, comes how much somebody never received, and why.
// Counted from what clients state; nothing here changes a run.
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
    void see(Observation const& fact);

    using Reader = check::ReaderName;
    // What has become of a record that was acknowledged.
    enum class Now : std::uint8_t { there, deleted, compacted };
    // Nothing: it was received.
    std::optional<ReceiptResult::Why> missed(Reader const& reader, TopicPartition partition,
                                             std::int64_t offset, Now now) const;
    std::int64_t received(Reader const& reader, TopicPartition partition, std::int64_t from,
                          std::int64_t to) const;

private:
    // Somebody has gone on behind these, without having been given them.
    struct Skipped {
        std::int64_t from{0};
        std::int64_t to{0};
        ReceiptResult::Why why{};
    };
    struct Received {
        check::OffsetRanges offsets;
        std::int64_t furthest{0};  // Behind all that was given out or skipped.
        bool had_position{false};
        std::vector<Skipped> skipped;
    };

    Received& of(std::uint32_t client, TopicPartition partition);
    void begins(std::uint32_t client, TopicPartition partition, std::int64_t at,
                ReceiptResult::Why why);
    Received const* find(Reader const& reader, TopicPartition partition) const;

    check::Readers<check::ByPartition<Received>> received_;
    check::ByPartition<std::int64_t> log_starts_;  // The highest of any replica so far.
};

}  // namespace odradek::kafka
