// SyncGroup (API key 14). The members of a new generation ask for their assignments; the leader
// brings them along.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/messages/protocol_bytes.h"
#include "model/base/messages/request_version.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct MemberAssignment {
    std::string member_id;
    std::vector<TopicPartition> partitions;  // Ascending.
    OriginalBytes original{};

    bool operator==(MemberAssignment const&) const = default;
};
DESCRIBE(MemberAssignment, member_id, partitions, original)

struct SyncGroupResponse {
    Error error{Error::none};
    std::vector<TopicPartition> assignment;  // Ascending.
    OriginalBytes original{};

    bool operator==(SyncGroupResponse const&) const = default;
};
DESCRIBE(SyncGroupResponse, error, assignment, original)

struct SyncGroupRequest {
    using Response = SyncGroupResponse;
    static constexpr int api_key = 14;

    std::string group;
    std::int32_t generation{-1};
    std::string member_id;
    std::string instance_id;
    std::string protocol;                       // The assignor (KIP-559).
    std::vector<MemberAssignment> assignments;  // Of the leader.
    std::string protocol_type{"consumer"};      // Since version 5.
    RequestVersion version{5};

    bool operator==(SyncGroupRequest const&) const = default;
    // KIP-559. An empty type or name also counts.
    bool contradicts(std::string_view type, std::string_view name) const
    {
        return !is_before(version, 5) && (protocol_type != type || protocol != name);
    }
};
DESCRIBE(SyncGroupRequest, group, generation, member_id, instance_id, protocol, assignments,
         protocol_type, version)

}  // namespace odradek::kafka
