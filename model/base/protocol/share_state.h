// The durable state of a share-partition: one topic partition as consumed by one share group
// (KIP-932). Source: org.apache.kafka.server.share.{SharePartitionKey, fetch.RecordState,
// persister.PersisterStateBatch}.
#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/topic_uuid.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

inline constexpr std::string_view share_state_topic_name = "__share_group_state";

// The numbers are Kafka's. If stored ranges overlap with equal counts, the higher state wins.
enum class RecordState : std::uint8_t { available, acquired, acknowledged, archiving, archived };

constexpr std::string_view to_string(RecordState state)
{
    constexpr std::array<std::string_view, 5> names{"AVAILABLE", "ACQUIRED", "ACKNOWLEDGED",
                                                    "ARCHIVING", "ARCHIVED"};
    return names[static_cast<std::size_t>(state)];
}

struct ShareStateBatch {
    Offset first;
    Offset last;  // Inclusive, as in Kafka's share protocol.
    RecordState state{RecordState::available};
    std::int16_t delivery_count{0};

    bool operator==(ShareStateBatch const&) const = default;
};
DESCRIBE(ShareStateBatch, first, last, state, delivery_count)

struct ShareState {
    std::int32_t state_epoch{0};
    Epoch leader_epoch{no_epoch};
    Offset start{no_offset};                   // -1: the leader applies share.auto.offset.reset.
    std::int32_t delivery_complete_count{-1};  // Finished records from `start` on; -1: unknown.
    std::vector<ShareStateBatch> batches{};

    bool operator==(ShareState const&) const = default;
};
DESCRIBE(ShareState, state_epoch, leader_epoch, start, delivery_complete_count, batches)

struct SharePartitionKey {
    std::string group;
    TopicPartition partition;

    auto operator<=>(SharePartitionKey const&) const = default;
};

// The key for FindCoordinator, and for internal_partition_in().
inline std::string share_coordinator_key(std::string const& group, TopicPartition id)
{
    return group + ':' + to_string(uuid_of(id.topic)) + ':' + std::to_string(id.partition);
}

}  // namespace odradek::kafka
