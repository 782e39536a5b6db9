// AddRaftVoter (API key 80, KIP-853). An operator makes a controller that has caught up a voter of
// the metadata quorum; kafka-metadata-quorum add-controller.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/messages/tagged.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

struct AddRaftVoterResponse {
    Error error{Error::none};
    std::string error_message;

    bool operator==(AddRaftVoterResponse const&) const = default;
};
DESCRIBE(AddRaftVoterResponse, error, error_message)

struct AddRaftVoterRequest {
    using Response = AddRaftVoterResponse;
    static constexpr int api_key = 80;

    ClusterId cluster{any_cluster};
    sim::Duration timeout{30'000'000'000};
    ReplicaKey voter;
    sim::NodeId node;           // Where it listens.
    Tagged<bool> lacks_node{};  // The leader derives `node` from the voter's ID.
    // AckWhenCommitted=false (KIP-1186): the sender cannot fetch while it waits for the response.
    Tagged<bool> responds_early{};

    bool operator==(AddRaftVoterRequest const&) const = default;
};
DESCRIBE(AddRaftVoterRequest, cluster, timeout, voter, node, lacks_node, responds_early)

}  // namespace odradek::kafka
