// The admin client's in-flight request types, and the context that its components share while a
// handler runs. Admin::Answers dispatches the responses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "model/base/messages/alter_replica_log_dirs.h"
#include "model/base/messages/delete_records.h"
#include "model/base/messages/describe_log_dirs.h"
#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/metadata.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/client/under_way.h"

namespace odradek::kafka {

namespace asked {

// `call` identifies the admin call. Responses for a completed call are ignored.

// The call's own request, sent to the controller or to one leader.
struct OfOne {
    using Request = Message;
    std::uint32_t call{0};
};

// -- Requests to brokers (admin_brokers.h). `keys` selects the call's partitions or brokers.
// Looks up the leaders of the call's partitions.
struct WhoLeads {
    using Request = MetadataRequest;
    std::uint32_t call{0};
};
struct DeleteRecords {
    using Request = DeleteRecordsRequest;
    std::uint32_t call{0};
    std::vector<std::size_t> keys;
};
// Looks up offsets by timestamp.
struct OffsetsOfTimes {
    using Request = ListOffsetsRequest;
    std::uint32_t call{0};
    std::vector<std::size_t> keys;
};
struct DescribeLogDirs {
    using Request = DescribeLogDirsRequest;
    std::uint32_t call{0};
    std::vector<std::size_t> keys;
};
struct MoveReplicas {
    using Request = AlterReplicaLogDirsRequest;
    std::uint32_t call{0};
    std::vector<std::size_t> keys;
};
struct ListGroups {
    using Request = ListGroupsRequest;
    std::uint32_t call{0};
    std::vector<std::size_t> keys;
};

// -- Requests to a group coordinator (admin_groups.h)
// Looks up the group's coordinator.
struct WhoCoordinates {
    using Request = FindCoordinatorRequest;
    std::uint32_t call{0};
};
// The call's own request, sent to that coordinator.
struct OfCoordinator {
    using Request = Message;
    std::uint32_t call{0};
};

}  // namespace asked

using AdminRequests = UnderWay<asked::OfOne, asked::WhoLeads, asked::DeleteRecords,
                               asked::OffsetsOfTimes, asked::DescribeLogDirs, asked::ListGroups,
                               asked::WhoCoordinates, asked::OfCoordinator, asked::MoveReplicas>;

struct AdminTurn {
    Env const& env;
    Out& out;
    NetworkClient& network;
    AdminRequests& requests;
    std::uint32_t call{0};  // The current call.
    Duration retry_backoff;
    Duration retry_backoff_max;

    Instant retry_at(sim::Site site, int failures) const
    {
        return env.now + exponential_backoff(env, site, retry_backoff, retry_backoff_max, failures);
    }

    template <class Asked>
    void send(NodeId node, typename Asked::Request request, Asked asked) const
    {
        requests.send(network, env, node, std::move(request), std::move(asked), out);
    }
};

}  // namespace odradek::kafka
