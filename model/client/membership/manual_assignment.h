// A consumer that calls assign(). It is no member of its group: it sends no heartbeats, and commits
// without a generation. Source: ConsumerCoordinator (poll, sendOffsetCommitRequest).
#pragma once

#include <cstdint>

#include "model/client/membership/group_membership.h"

namespace odradek::kafka {

class ManualAssignment final : public GroupMembership {
public:
    void start(GroupTurn const& context) override;
    bool stable() const override { return metadata_seen_ != 0; }
    bool holds_poll(GroupTurn const& /*context*/, bool lacks_positions) const override
    {
        return lacks_positions;
    }
    // Replaces the assignment. `partitions` is sorted.
    void assign(GroupTurn const& context, std::vector<TopicPartition> partitions);
    void consider(NextOf& /*next*/) const override {}

private:
    void on_poll(GroupTurn const& context) override;
    void on_heartbeat_step(GroupTurn const& /*context*/, NextOf& /*next*/) override {}
    void on_subscription_change(GroupTurn const& /*context*/) override {}
    void leave(GroupTurn const& context, words::MembershipReason reason) override;
    void assign_known_partitions(GroupTurn const& context);

    std::uint64_t metadata_seen_{0};
};

}  // namespace odradek::kafka
