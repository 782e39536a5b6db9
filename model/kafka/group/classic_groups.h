// The group coordinator's implementation of the classic protocol. Each rebalance begins a
// generation, and membership in it determines whether a consumer may commit offsets.
//
//   JoinGroup  | waits until all members have joined or the rebalance times out
//   SyncGroup  | waits until the leader's assignment is written to the log
//   Heartbeat  | renews a member's session, and notifies it of a rebalance
//   LeaveGroup | removes the member and starts a rebalance
//
// Source: org.apache.kafka.coordinator.group.GroupMetadataManager (classicGroupJoin and the like);
// KIP-345, KIP-394, KIP-429, KIP-814.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/groups.h"
#include "model/kafka/group/classic_group.h"
#include "model/kafka/group/group_kind.h"
#include "model/kafka/group/group_records.h"

namespace odradek::kafka {

using Assignments = std::vector<MemberAssignment>;
TopicNames names_of(CoordinatorContext const& at, Assignments const& assignments);
// The bytes of an assignment that no external leader wrote, in the version of the member's
// subscription. A simulated member needs none.
OriginalBytes encode_assignment_for(CoordinatorContext const& at,
                                    std::vector<GroupProtocol> const& protocols,
                                    std::vector<TopicPartition> const& partitions);
// "clientId-" or "instanceId-", and a random UUID.
std::string make_member_id(Env const& env, JoinGroupRequest const& message);

class ClassicGroups final : public GroupKind {
public:
    using GroupKind::GroupKind;

    // -- Joining (classic_group_joins.cpp)
    void join(RequestId request, JoinGroupRequest const& message) override;
    // Responds with INVALID_SESSION_TIMEOUT if it returns true.
    bool refuses_session_timeout(RequestId request, JoinGroupRequest const& message);
    void sync(RequestId request, SyncGroupRequest const& message) override;
    void heartbeat(RequestId request, HeartbeatRequest const& message) override;
    void leave(RequestId request, LeaveGroupRequest const& message) override;

    // -- Rebalances (classic_group_rebalances.cpp)
    void prepare_rebalance(Entry& entry, ClassicGroup& group, std::string const& why);
    void change_state(ClassicGroup const& group, GroupState before, std::string const& why);
    // Fails the members' pending JoinGroup and SyncGroup requests.
    void fail_waiting(ClassicGroup& group, Error error);
    void on_decided(Entry& entry, DeferredEvent const& what, Error error) override;
    void on_resigning(Entry& entry) override;

    // -- Timeouts (classic_group_time.cpp)
    // Sets the member's session to expire after `within`.
    void expect(ClassicGroup const& group, ClassicMember& member, Duration within);
    void on_loaded(Entry& entry) override;
    void on_due(Entry& entry, Due const& due) override;

private:
    // -- Deferred events, which complete when a write succeeds or fails
    struct NewGroup {  // The group is removed again if its first record cannot be written.
        std::string group;
    };
    struct AssignmentWritten {  // The leader's SyncGroup.
        std::string group;
        std::int32_t generation{0};
        std::vector<MemberAssignment> assignments;
    };
    struct StaticRejoin {
        std::string group;
        std::string instance;
        std::string old_member;
        std::string new_member;
        std::string former_leader;
        Duration rebalance_timeout{};
        Duration session_timeout{};
        std::vector<GroupProtocol> protocols;
        RequestId request;
        RequestVersion version;
    };

    // -- Joining
    void refuse_join(RequestId request, Error error, std::string member = {});
    void join_new(Entry& entry, ClassicGroup& group, RequestId request,
                  JoinGroupRequest const& message);
    void join_known(Entry& entry, ClassicGroup& group, RequestId request,
                    JoinGroupRequest const& message);
    void add_member(Entry& entry, ClassicGroup& group, RequestId request,
                    JoinGroupRequest const& message, std::string const& id);
    void update_member(Entry& entry, ClassicGroup& group, ClassicMember& member, RequestId request,
                       JoinGroupRequest const& message, char const* why);
    void rejoin_static(Entry& entry, ClassicGroup& group, RequestId request,
                       JoinGroupRequest const& message, std::string const& new_id);
    void answer_join(ClassicGroup const& group, RequestId request, std::string const& member,
                     bool skip_assignment = false);
    void answer_static_rejoin(ClassicGroup const& group, StaticRejoin const& rejoin);

    // -- Rebalances
    void rebalance_or_complete(Entry& entry, ClassicGroup& group, std::string const& why);
    void complete_join_if_all_came(Entry& entry, ClassicGroup& group);
    void complete_join(Entry& entry, ClassicGroup& group);
    void write_assignment(Entry& entry, ClassicGroup const& group, SyncGroupRequest const& message);
    void propagate_assignment(ClassicGroup& group, Error error);
    // Also forgets a pending member, which is no removal.
    void drop_member(ClassicGroup& group, std::string const& id, RemovalReason reason);
    void remove_member(Entry& entry, ClassicGroup& group, std::string const& id,
                       std::string const& why);
    void on_static_rejoin(ClassicGroup& group, StaticRejoin const& rejoin, Error error);
    void on_assignment_written(Entry& entry, ClassicGroup& group, AssignmentWritten const& written,
                               Error error);

    // -- Timeouts
    void expect_join(ClassicGroup& group, std::string const& id, Duration within);
    void join_due(ClassicGroup& group, Duration in);
    void sync_due(ClassicGroup& group, Duration in);
    void on_pending_join_due(Entry& entry, ClassicGroup& group, std::string const& id);
    void on_session_due(Entry& entry, ClassicGroup& group, std::string const& id);
    void on_join_due(Entry& entry, ClassicGroup& group);
    void on_sync_due(Entry& entry, ClassicGroup& group);
};

}  // namespace odradek::kafka
