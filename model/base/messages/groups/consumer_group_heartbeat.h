// ConsumerGroupHeartbeat (API key 68; KIP-848, KIP-1082). A member of a group says once what it
// wants and has, and then only what has changed; it is told its epoch, and what it is to have when
// that is not what it had.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/tagged.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/containers/ref.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// Instead of the epoch of a member:
inline constexpr std::int32_t join_group_epoch = 0;
inline constexpr std::int32_t leave_group_epoch = -1;
inline constexpr std::int32_t leave_group_static_epoch = -2;  // It will be back (KIP-345).

struct ConsumerGroupHeartbeatResponse {
    Error error{Error::none};
    std::string member_id;
    std::int32_t member_epoch{0};
    sim::Duration heartbeat_interval{};
    // Nothing: as it was told before.
    std::optional<std::vector<TopicPartition>> assignment;

    bool operator==(ConsumerGroupHeartbeatResponse const&) const = default;
};
DESCRIBE(ConsumerGroupHeartbeatResponse, error, member_id, member_epoch, heartbeat_interval,
         assignment)

// What a member wants; of each field, nothing: as it said before.
struct MembershipWish : sim::Shared {
    std::string rack;
    std::optional<sim::Duration> rebalance_timeout;
    std::optional<std::vector<std::string>> topics;  // Ascending.
    std::optional<std::string> topic_regex;          // Empty: none any more.
    std::optional<std::string> assignor;
    // The authorizer hides them from this client, so no expression matches them. Ascending.
    std::vector<TopicId> hidden_topics;
};
template <class Visit>
constexpr void describe_fields(MembershipWish const& wish, Visit&& visit)
{
    visit("rack", wish.rack);
    visit("rebalance_timeout", wish.rebalance_timeout);
    visit("topics", wish.topics);
    visit("topic_regex", wish.topic_regex);
    visit("assignor", wish.assignor);
}

struct ConsumerGroupHeartbeatRequest {
    using Response = ConsumerGroupHeartbeatResponse;
    static constexpr int api_key = 68;

    std::string group;
    std::string member_id;  // Empty: the coordinator is to make one (version 0).
    std::int32_t member_epoch{join_group_epoch};
    std::string instance_id;                           // Empty: a dynamic member.
    std::string client_id;                             // Of the request's header.
    sim::Ref<MembershipWish> wish;                     // Empty: all is as before.
    std::optional<std::vector<TopicPartition>> owned;  // Ascending; nothing: as before.
    Tagged<bool> owns_unknown{};  // It also claims partitions that never existed.

    bool operator==(ConsumerGroupHeartbeatRequest const&) const = default;
};
DESCRIBE(ConsumerGroupHeartbeatRequest, group, member_id, member_epoch, instance_id, client_id,
         wish, owned, owns_unknown)

}  // namespace odradek::kafka
