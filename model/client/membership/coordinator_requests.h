// A consumer's group requests, each with the state that it keeps while in flight.
// coordinator_answers.cpp dispatches the responses.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/client/under_way.h"

namespace odradek::kafka {

// The identity that a member sends to its coordinator.
struct MemberIdentity {
    std::int32_t generation{no_generation};  // The member epoch under KIP-848.
    std::string member;
    std::string protocol{};

    bool operator==(MemberIdentity const&) const = default;
    // Whether the identity has been reset, so that the member belongs to no generation.
    bool reset() const { return generation == no_generation || member.empty(); }
};

namespace asked {

// `sent` is the member's identity at the time of the request. It reveals stale responses.

// -- Classic protocol
struct JoinGroup {
    using Request = JoinGroupRequest;
    MemberIdentity sent;
};
struct SyncGroup {
    using Request = SyncGroupRequest;
    MemberIdentity sent;
};
struct Heartbeat {
    using Request = HeartbeatRequest;
    MemberIdentity sent;
};
struct LeaveGroup {
    using Request = LeaveGroupRequest;
};

// -- KIP-848 protocol
struct ConsumerGroupHeartbeat {
    using Request = ConsumerGroupHeartbeatRequest;
    bool leaves{false};
    int leave_count{0};  // How often the member had left the group before this request.
};

// -- Both protocols
struct OffsetCommit {
    using Request = OffsetCommitRequest;
    std::vector<OffsetCommitPartition> offsets;
    bool automatic{false};
    bool synchronous{false};
    bool before_join{false};
    MemberIdentity sent{};
    std::int64_t number{0};  // In the order of the first attempts; 0 until then.
    int retries{0};
    std::optional<std::uint64_t> call{};  // A scripted application waits for the result.
};
struct OffsetFetch {
    using Request = OffsetFetchRequest;
    std::vector<TopicPartition> partitions;
    MemberIdentity sent;
    bool is_lookup{false};  // For committed(), not for the positions.
};

}  // namespace asked

using CoordinatorRequests =
    UnderWay<asked::JoinGroup, asked::SyncGroup, asked::Heartbeat, asked::LeaveGroup,
             asked::ConsumerGroupHeartbeat, asked::OffsetCommit, asked::OffsetFetch>;

}  // namespace odradek::kafka
