// The context that a consumer's group components share while a handler runs: the consumer, the
// coordinator connection, the commit manager and the member.
#pragma once

#include <cstdint>
#include <optional>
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
class ManualAssignment;
// Selected by `group.protocol`, unless the consumer calls assign().
using EitherMember = std::variant<AbstractCoordinator, ConsumerMembershipManager, ManualAssignment>;

// The partition numbers that a consumer assigns to itself in each topic.
struct ManualShare {
    std::int32_t first{0};
    std::int32_t step{1};
};

struct GroupStatistics {
    std::uint64_t rebalances{0};  // Completed by this member.
    std::uint64_t commits{0};     // Acknowledged.
    std::uint64_t commits_failed{0};
    std::uint64_t heartbeats{0};
    std::uint64_t lost{0};  // Times that its partitions were lost, not revoked.

    bool operator==(GroupStatistics const&) const = default;
};

// The application's group settings.
struct GroupPlan {
    std::uint32_t client{0};
    std::string client_id;
    std::string group;
    std::vector<std::string> topics;  // Ascending.
    std::string pattern;              // Instead of `topics`: subscribes to all matching topics.
    ProtocolSwitches switches;
    bool at_most_once{false};
    Duration poll_timeout{100'000'000};  // The argument of poll().
    std::optional<ManualShare> manual_share{};
};

// The methods of ConsumerRebalanceListener.
enum class RebalanceCallback : std::uint8_t { revoked, assigned, lost };

// The consumer, as its group components see it.
class ConsumerInGroup {
public:
    virtual ~ConsumerInGroup() = default;
    // The offset up to which poll() has returned each assigned partition.
    virtual std::vector<OffsetCommitPartition> consumed() const = 0;
    // Replaces the consumer's assignment.
    virtual void assign(std::vector<TopicPartition> const& partitions) = 0;
    // Stops returning records of partitions that are about to be revoked (KAFKA-14196).
    virtual void stop_fetching(std::vector<TopicPartition> const& partitions) = 0;
    virtual void on_committed(FetchedOffset const& offset) = 0;
    // Sends FindCoordinator to the least loaded broker, over the connection for fetches. Returns
    // false if no connection is ready.
    virtual bool find_coordinator() = 0;

    // Invokes a scripted application's listener, which can take time. Returns true if there is
    // none, or once it has returned. A revocation or loss is announced until then, and takes effect
    // afterwards. An assignment is announced once, when it has taken effect.
    virtual bool notify(RebalanceCallback callback,
                        std::vector<TopicPartition> const& partitions) = 0;
    virtual bool has_listener() const = 0;
    virtual bool is_in_listener() const = 0;
    // A revocation was announced, and the listener has returned.
    virtual bool has_announced_revocation() const = 0;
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
    GroupMembership& member;  // The interface common to both protocols.
    EitherMember& either;     // The same member, for protocol-specific calls.
};

// Finds the earliest of several future times. Past times are ignored, because overdue work is
// waiting for another event, such as a connection or a response.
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
