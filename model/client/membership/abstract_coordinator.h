// A member of a classic group. All members join each generation together. A rebalance revokes all
// partitions (eager), or only those that move (cooperative).
//
// state                 | from                        | until
// unjoined              | start, lost membership      | poll() sends JoinGroup
// preparing_rebalance   | JoinGroup sent              | JoinGroup response
// completing_rebalance  | JoinGroup response          | SyncGroup response
// stable                | SyncGroup response          | poll(), when the group rebalances
//
// Source: org.apache.kafka.clients.consumer.internals.{AbstractCoordinator, ConsumerCoordinator,
// Heartbeat}; KIP-62, KIP-345, KIP-394, KIP-429, KIP-881.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/sync_group.h"
#include "model/client/membership/group_leader.h"
#include "model/client/membership/group_membership.h"

namespace odradek::kafka {

class AbstractCoordinator final : public GroupMembership {
public:
    void start(GroupTurn const& context) override;
    bool stable() const override { return state_ == State::stable && !rejoin_needed_; }
    bool holds_poll(GroupTurn const& context, bool lacks_positions) const override;
    void consider(NextOf& next) const override;
    // The timeout of the JoinGroup request in flight; nothing if there is none.
    std::optional<Duration> pending_join_timeout(ConsumerConfig const& config) const;
    // Switches to the new IDs of topics that were deleted and recreated.
    void follow_topics(GroupTurn const& context);

    // A commit fails outside the group (CommitFailedException) and while the member is joining
    // (RebalanceInProgressException).
    Error may_commit() const override;
    void on_commit_refused(GroupTurn const& context, MemberIdentity const& sent,
                           Error error) override;
    // The identity under which the last assignment was applied, even if the membership has ended.
    GroupMetadata committer(GroupMetadata /*current*/) const override { return joined_as_; }

    // -- Responses. `sent` is the member's identity at the time of the request.
    void on_join(GroupTurn const& context, MemberIdentity const& sent,
                 JoinGroupResponse const& response);
    void on_sync(GroupTurn const& context, MemberIdentity const& sent,
                 SyncGroupResponse const& response);
    void on_heartbeat(GroupTurn const& context, MemberIdentity const& sent, Error error);
    void fail_heartbeat(GroupTurn const& context);

private:
    enum class State : std::uint8_t {
        unjoined,
        preparing_rebalance,
        completing_rebalance,
        stable,
    };
    using Reason = words::MembershipReason;

    // -- abstract_coordinator.cpp: polling, heartbeats and leaving
    void on_poll(GroupTurn const& context) override;
    void on_heartbeat_step(GroupTurn const& context, NextOf& next) override;
    void on_subscription_change(GroupTurn const& context) override;
    void leave(GroupTurn const& context, words::MembershipReason reason) override;
    bool commits_on_close() const override { return in_group(); }
    bool revokes_on_close() const override
    {
        return in_group() && !is_joining() && !rejoin_needed_;
    }
    bool is_joining() const
    {
        return state_ == State::preparing_rebalance || state_ == State::completing_rebalance;
    }
    bool expire_session(GroupTurn const& context, NextOf& next);
    void send_heartbeat(GroupTurn const& context);
    void leave_group(GroupTurn const& context, Reason reason);
    void request_rejoin(GroupTurn const& context, Reason reason);
    // Forgets the generation and requests a rejoin. `keep_member` retains the member ID.
    void reset_generation(GroupTurn const& context, Reason reason, bool keep_member);

    // -- abstract_coordinator_joins.cpp: rebalancing
    bool prepare_join(GroupTurn const& context);
    bool revoke_unsubscribed(GroupTurn const& context);
    bool has_fresh_metadata(GroupTurn const& context);
    void send_join(GroupTurn const& context);
    void send_sync(GroupTurn const& context, JoinGroupResponse const& response);
    void complete_join(GroupTurn const& context);
    std::vector<GroupProtocol> protocols(ConsumerConfig const& config) const;

    State state_{State::unjoined};
    GroupMetadata joined_as_;
    Instant session_renewed_;  // By a join or a heartbeat, but not by finding the coordinator.
    bool rejoin_needed_{true};
    Reason rejoin_reason_{Reason::is_new};
    bool prepared_{false};  // onJoinPrepare is done.
    std::optional<std::vector<TopicPartition>>
        pending_assignment_;                         // An assignment that poll() must apply.
    std::vector<std::string> joined_topics_;         // The subscription at the last join.
    std::vector<TopicPartition> sticky_assignment_;  // The sticky assignor's last assignment.
    std::int32_t sticky_generation_{no_generation};
    bool is_leader_{false};
    GroupLeader leader_;
    // A pattern subscription refreshes metadata before joining. This is the update count at the
    // start of that wait.
    std::optional<std::uint64_t> metadata_awaited_;
    bool metadata_requested_{false};
};

}  // namespace odradek::kafka
