// The group coordinator where groups are of KIP-848: what each request means for such a group, and
// what time means for its members. A decision is records first (consumer_group_change.h); they are
// appended, the group is what they say, and whoever asked is answered when they are replicated.
//
// ConsumerGroupHeartbeat | a member joins, goes on, is alive, or leaves
// JoinGroup and the like | of members that still speak the classic protocol, in the same group
// ConsumerGroupDescribe  | what is known
//
// A classic group becomes of KIP-848 when the first such member joins, and classic again when the
// last one has gone (group.consumer.migration.policy). Source: GroupMetadataManager,
// GroupCoordinatorService.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/base/observations/groups.h"
#include "model/base/words/group.h"
#include "model/kafka/group/consumer_group_change.h"
#include "model/kafka/group/group_kind.h"

namespace odradek::kafka {

// The reason why a classic group with members cannot become a consumer group.
struct UpgradeObstacle {
    char const* story;
    char const* kafka_reason;  // The end of Kafka's error message.
};
std::optional<UpgradeObstacle> upgrade_obstacle(ClassicGroup const& group,
                                                BrokerConfig const& config);

class ConsumerGroups final : public GroupKind {
public:
    using GroupKind::GroupKind;

    void heartbeat(RequestId request, ConsumerGroupHeartbeatRequest const& message);
    void describe(RequestId request, ConsumerGroupDescribeRequest const& message);
    // -- Of members that speak the classic protocol, in such a group (consumer_group_classic.cpp)
    bool has(std::string const& group) const { return find_modern(group).second != nullptr; }
    void join(RequestId request, JoinGroupRequest const& message) override;
    void sync(RequestId request, SyncGroupRequest const& message) override;
    void heartbeat(RequestId request, HeartbeatRequest const& message) override;
    void leave(RequestId request, LeaveGroupRequest const& message) override;

    // Some member's time may be up.
    void on_due(Entry& entry, Due const& due) override;
    void on_loaded(Entry& entry) override;
    void on_undone(Entry& entry, std::vector<std::string> const& groups) override;
    void on_answered(DeferredAnswer const& answer) override;

private:
    using Answer = DeferredAnswer;
    // What fails is answered with the error alone.
    template <class Response>
    static Answer answer_of(std::string group, RequestId request, Response response)
    {
        return {std::move(group), request, std::move(response),
                [](Message const&, Error error) -> Message {
                    Response refused;
                    refused.error = error;
                    return refused;
                }};
    }

    // -- Heartbeats (consumer_groups.cpp)
    Error check(ConsumerGroupHeartbeatRequest const& message) const;
    bool is_full_for(ConsumerGroup const& group, std::string const& member,
                     std::string const& instance) const;
    // Fills a new group, from the classic group of that name if there is one.
    Error create(Entry& entry, ConsumerGroupHeartbeatRequest const& message, ConsumerGroup& group,
                 std::vector<CoordinatorRecord>& records) const;
    void beat(RequestId request, Entry& entry, ConsumerGroupHeartbeatRequest const& message);
    void leave(RequestId request, Entry& entry, ConsumerGroupHeartbeatRequest const& message);

    // -- What is decided counts at once, and is told when it is replicated
    // (consumer_groups.cpp)
    void write(Entry& entry, std::string const& group, std::vector<CoordinatorRecord> records,
               std::vector<Observation> facts, std::optional<Answer> answer,
               std::string const& why);
    void tell_state(Entry& entry, std::string const& group, GroupState before,
                    std::int32_t epoch_before, std::string const& why,
                    std::optional<words::GroupStateIs::Shared> shared);

    // -- Members who go, and time (consumer_group_time.cpp)
    void remove(Entry& entry, ConsumerGroup const& group, std::set<std::string> const& members,
                RemovalReason removal, std::string const& reason, std::optional<Answer> answer);
    void resolve_regexes(Entry& entry, std::string const& group);
    void expect(ConsumerGroup& group, std::string const& member, Duration within);
    void expect_revocation(ConsumerGroup& group, ConsumerGroupMember const& member);
    void cancel_deadlines(Entry& entry, ConsumerGroup& group, std::set<std::string> const& members);
    void look_at(ConsumerGroup& group, Instant when);
    void look_at_next(ConsumerGroup& group);

    // -- Members of the classic protocol (consumer_group_classic.cpp)
    // Null: there is no such group of KIP-848.
    std::pair<Entry*, ConsumerGroup*> find_modern(std::string const& group) const;
    void join(RequestId request, Entry& entry, ConsumerGroup const& group,
              JoinGroupRequest const& message);
    void expect_join(ConsumerGroup& group, ConsumerGroupMember const& member);

    // -- From one protocol to the other (consumer_group_migration.cpp)
    Error may_upgrade(ClassicGroup const& group, std::string const& client) const;
    ConsumerGroup upgraded(ClassicGroup const& group) const;
    bool downgrades(ConsumerGroup const& group, std::set<std::string> const& without,
                    std::size_t joining) const;
    // `joining`: a static member that takes the place of the last one of KIP-848; else null.
    void downgrade(Entry& entry, ConsumerGroup const& group, std::set<std::string> const& without,
                   ConsumerGroupMember const* joining, bool rebalance,
                   std::vector<CoordinatorRecord> records, std::vector<Observation> facts,
                   std::optional<Answer> answer);
};

}  // namespace odradek::kafka
