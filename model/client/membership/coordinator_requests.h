// What a consumer asks for the sake of its group, and what it remembers of that until it has an
// answer. Who is told then: coordinator_answers.cpp.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/client/under_way.h"

namespace odradek::kafka {

// As what it speaks to its coordinator.
struct MemberIdentity {
    std::int32_t generation{no_generation};  // Or its epoch (KIP-848).
    std::string member;
    std::string protocol{};

    bool operator==(MemberIdentity const&) const = default;
    bool reset() const { return generation == no_generation || member.empty(); }
};

namespace asked {

// `sent`: as what the member has asked. An answer to what it was says little of what it is.

struct FindCoordinator {
    using Request = FindCoordinatorRequest;
};

// -- Of a classic group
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

// -- Of a group of KIP-848
struct ConsumerGroupHeartbeat {
    using Request = ConsumerGroupHeartbeatRequest;
    bool leaves{false};
    int times_left{0};  // The member had left so often then.
};

// -- Of either
struct OffsetCommit {
    using Request = OffsetCommitRequest;
    std::vector<OffsetCommitPartition> offsets;
    bool automatic{false};
    bool synchronous{false};
    bool before_join{false};
    MemberIdentity sent{};
};
struct OffsetFetch {
    using Request = OffsetFetchRequest;
    std::vector<TopicPartition> partitions;
    MemberIdentity sent;
};

}  // namespace asked

using CoordinatorRequests =
    UnderWay<asked::FindCoordinator, asked::JoinGroup, asked::SyncGroup, asked::Heartbeat,
             asked::LeaveGroup, asked::ConsumerGroupHeartbeat, asked::OffsetCommit,
             asked::OffsetFetch>;

}  // namespace odradek::kafka
