// The group coordinator's RPCs for share groups (KIP-932): ShareGroupHeartbeat (API key 76), and
// the admin requests (API keys 77 and 90 to 92), which have one message type.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/groups/consumer_group_describe.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct ShareGroupHeartbeatResponse {
    Error error{Error::none};
    std::string member_id;
    std::int32_t member_epoch{0};
    sim::Duration heartbeat_interval{};
    std::optional<std::vector<TopicPartition>> assignment;  // Ascending; absent if unchanged.

    bool operator==(ShareGroupHeartbeatResponse const&) const = default;
};
DESCRIBE(ShareGroupHeartbeatResponse, error, member_id, member_epoch, heartbeat_interval,
         assignment)

struct ShareGroupHeartbeatRequest {
    using Response = ShareGroupHeartbeatResponse;
    static constexpr int api_key = 76;

    std::string group;
    std::string member_id;                           // Chosen by the client.
    std::int32_t member_epoch{0};                    // 0 joins and -1 leaves.
    std::string client_id;                           // From the request header.
    std::string rack;                                // Empty if unchanged.
    std::optional<std::vector<std::string>> topics;  // Absent if unchanged; required to join.

    bool operator==(ShareGroupHeartbeatRequest const&) const = default;
};
DESCRIBE(ShareGroupHeartbeatRequest, group, member_id, member_epoch, client_id, rack, topics)

enum class ShareAdminOperation : std::uint8_t {
    describe,
    describe_offsets,
    alter_offsets,
    delete_offsets,
};

constexpr char const* to_string(ShareAdminOperation operation)
{
    constexpr std::array names{"ShareGroupDescribe", "DescribeShareGroupOffsets",
                               "AlterShareGroupOffsets", "DeleteShareGroupOffsets"};
    return names[static_cast<std::size_t>(operation)];
}

struct ShareGroupOffset {
    std::string topic;
    std::int32_t partition{-1};  // Unused by delete_offsets, which applies to whole topics.
    Offset start{no_offset};
    // Only in responses:
    Epoch leader_epoch{0};
    std::int64_t lag{-1};
    Error error{Error::none};

    bool operator==(ShareGroupOffset const&) const = default;
};
DESCRIBE(ShareGroupOffset, topic, partition, start, leader_epoch, lag, error)

struct ShareGroupAdminResponse {
    Error error{Error::none};
    std::vector<ShareGroupOffset> offsets{};
    std::optional<ConsumerGroupDescribeResponse> description{};

    bool operator==(ShareGroupAdminResponse const&) const = default;
};
DESCRIBE(ShareGroupAdminResponse, error, offsets, description)

struct ShareGroupAdminRequest {
    using Response = ShareGroupAdminResponse;

    ShareAdminOperation operation{ShareAdminOperation::describe};
    std::string group;
    std::vector<ShareGroupOffset> offsets{};
    bool all_partitions{false};  // For describe_offsets, instead of `offsets`.

    bool operator==(ShareGroupAdminRequest const&) const = default;
};
DESCRIBE(ShareGroupAdminRequest, operation, group, offsets, all_partitions)

}  // namespace odradek::kafka
