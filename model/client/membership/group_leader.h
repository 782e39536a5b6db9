// The leader of a classic group computes the assignment, and watches the group's topics for
// partition changes.
// Source: ConsumerCoordinator (onLeaderElected, MetadataSnapshot); KIP-881.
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
    // Requests metadata for topics that only other members subscribe to. Returns false if the
    // assignment must wait for it. `subscription` is the leader's sorted subscription.
    bool ensure_topic_metadata(GroupTurn const& context,
                               std::vector<std::string> const& subscription,
                               JoinGroupResponse const& response);
    // Returns the deferred JoinGroup response once the metadata has been updated.
    std::optional<JoinGroupResponse> take_deferred_join(Metadata const& metadata);
    std::vector<MemberAssignment> assign(GroupTurn const& context,
                                         JoinGroupResponse const& response);
    // Detects changes since the last check or assignment.
    bool partitions_have_changed(GroupTurn const& context);

private:
    // The partitions of each topic, with their replicas' racks if the leader has a client.rack.
    using TopicSnapshot =
        std::vector<std::pair<std::string, std::vector<std::vector<ClusterView::ReplicaRack>>>>;
    TopicSnapshot inspect_topic_partitions(GroupTurn const& context) const;

    std::vector<std::string> topics_;  // All topics of the group, sorted.
    TopicSnapshot assignment_snapshot_;
    std::uint64_t compared_at_update_{0};  // The metadata update count at the last comparison.
    std::optional<JoinGroupResponse> deferred_join_;
    std::uint64_t deferred_at_update_{0};
};

}  // namespace odradek::kafka
