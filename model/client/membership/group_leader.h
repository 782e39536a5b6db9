// What the leader of a classic group does for the others: it gives each its part, and sees that
// their topics have grown. Source: ConsumerCoordinator (onLeaderElected, MetadataSnapshot);
// KIP-881.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/client/membership/group_turn.h"

namespace odradek::kafka {

class GroupLeader {
public:
    // It reads up on topics that only others subscribe to, before it assigns them. False: there is
    // something that it does not know yet; `own`: what it subscribes to, ascending.
    bool knows_topics(GroupTurn const& at, std::vector<std::string> const& own,
                      JoinGroupResponse const& response);
    // What it could not answer yet, now that there are other metadata.
    std::optional<JoinGroupResponse> take_awaited(Metadata const& metadata);
    std::vector<MemberAssignment> assign(GroupTurn const& at, JoinGroupResponse const& response);
    // Since it last looked, or assigned.
    bool partitions_have_changed(GroupTurn const& at);

private:
    // Of each topic its partitions, and of each partition the racks of its replicas if it has one
    // itself.
    using TopicsSeen =
        std::vector<std::pair<std::string, std::vector<std::vector<ClusterView::ReplicaRack>>>>;
    TopicsSeen look_at_partitions(GroupTurn const& at) const;

    std::vector<std::string> topics_;  // Of the group, ascending.
    TopicsSeen assigned_from_;
    std::uint64_t compared_{0};  // With which metadata.
    std::optional<JoinGroupResponse> awaits_metadata_;
    std::uint64_t metadata_seen_{0};
};

}  // namespace odradek::kafka
