// What the parts of a consumer's place in its group see of each other and of the consumer, while a
// handler runs: the link to the coordinator, the commits, and the member of either kind.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/client/metadata.h"

namespace odradek::kafka {

class AbstractCoordinator;
class CommitRequestManager;
class ConsumerMembershipManager;
class CoordinatorRequestManager;
class GroupMembership;
// Which of them it is says `group.protocol`.
using EitherMember = std::variant<AbstractCoordinator, ConsumerMembershipManager>;

struct GroupStatistics {
    std::uint64_t rebalances{0};  // That this member completed.
    std::uint64_t commits{0};     // Acknowledged.
    std::uint64_t commits_failed{0};
    std::uint64_t heartbeats{0};
    std::uint64_t lost{0};  // Times that its partitions were lost, not revoked.

    bool operator==(GroupStatistics const&) const = default;
};

// What its application wants of the group.
struct GroupPlan {
    std::uint32_t client{0};
    std::string client_id;
    std::string group;
    std::vector<std::string> topics;  // Ascending.
    std::string pattern;              // Or all that match it, as metadata show them.
    ProtocolSwitches switches;
    bool at_most_once{false};
    Duration poll_timeout{100'000'000};  // The application's.
};

class ConsumerInGroup {
public:
    virtual ~ConsumerInGroup() = default;
    // What poll() has given out of each assigned partition.
    virtual std::vector<OffsetCommitPartition> consumed() const = 0;
    // The consumer has exactly these from here on.
    virtual void assign(std::vector<TopicPartition> const& partitions) = 0;
    // They will be revoked: nothing more of them is given out (KAFKA-14196).
    virtual void stop_fetching(std::vector<TopicPartition> const& partitions) = 0;
    virtual void on_committed(FetchedOffset const& offset) = 0;
};

struct GroupTurn {
    Env const& env;
    Metadata& metadata;
    ConsumerInGroup& consumer;
    Out& out;
    ConsumerConfig const& config;
    GroupPlan const& plan;
    GroupStatistics& statistics;
    CoordinatorRequestManager& coordinator;
    CommitRequestManager& commits;
    GroupMembership& member;  // Whichever it is;
    EitherMember& either;     // and for what only one of them is told.
};

// The first of several moments that is still to come: what is due already waits for something else,
// a connection or an answer.
struct NextOf {
    Instant now;
    Instant at{Instant::never()};

    void consider(Instant when)
    {
        if (when > now && when < at)
            at = when;
    }
};

}  // namespace odradek::kafka
