// A consumer's part in its group: finds the coordinator, joins, is the leader when it is told so,
// sends heartbeats, commits offsets and asks for committed ones. The application drives it by
// poll(); a heartbeat thread goes on while the application works.
//
// coordinator_request_manager.h | which broker coordinates the group, and what it is asked
// commit_request_manager.h      | committed offsets
// group_membership.h            | what every member has; there is one class for each protocol:
// abstract_coordinator.h        | JoinGroup and SyncGroup, generations
// consumer_membership_manager.h | ConsumerGroupHeartbeat, epochs (KIP-848)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/client/membership/abstract_coordinator.h"
#include "model/client/membership/commit_request_manager.h"
#include "model/client/membership/consumer_membership_manager.h"
#include "model/client/membership/coordinator_request_manager.h"
#include "model/client/membership/group_metadata.h"
#include "model/client/membership/group_turn.h"
#include "model/client/membership/manual_assignment.h"

namespace odradek::kafka {

class ConsumerCoordinator {
public:
    // What it sees of the consumer, while handlers run.
    struct Call {
        Env const& env;
        Metadata& metadata;
        ConsumerInGroup& consumer;
        Out& out;
    };

    ConsumerCoordinator(ConsumerConfig config, GroupPlan plan);

    void start(Call const& call);

    // -- The application: see GroupMembership and CommitRequestManager
    void poll(Call const& call) { member().poll(turn(call)); }
    void set_polling(Env const& env, bool polling) { member().set_polling(env.now, polling); }
    bool holds_poll(Call const& call, bool lacks_positions)
    {
        return member().holds_poll(turn(call), lacks_positions);
    }
    void follow_topics(Call const& call);
    void commit_sync(Call const& call, std::vector<OffsetCommitPartition> offsets);
    CommitRequestManager::Sync sync_commit() const { return commits_.sync(); }
    void take_sync_commit() { commits_.take_sync(); }
    void commit_async(Call const& call, std::vector<OffsetCommitPartition> offsets,
                      std::optional<std::uint64_t> scripted_call = {});
    bool fetch_committed(Call const& call, std::vector<TopicPartition> const& partitions,
                         bool is_lookup = false);
    // A scripted consumer starts with an empty manual assignment, and then calls one of these.
    void subscribe(Call const& call, std::vector<std::string> topics);
    void assign(Call const& call, std::vector<TopicPartition> partitions);
    // Leaves the group, and returns to that state. Call it until it returns true. If `is_late`, it
    // no longer waits for the response.
    bool unsubscribe(Call const& call, bool is_late);
    CommitRequestManager& commits() { return commits_; }
    bool close(Call const& call)
    {
        return member().close(turn(call), words::MembershipReason::closed);
    }
    std::optional<Error> const& failed() const { return member().failed(); }

    // -- The heartbeat thread, at the end of every handler
    void go_on_with_commit(Call const& call) { commits_.go_on_with_sync(turn(call)); }
    void beat(Call const& call) { member().beat(turn(call)); }
    // When the application, in poll(), has something to do next.
    Instant wake_at(Instant now) const;

    // -- Inputs
    // On Channel::group_coordinator.
    void on_channel(Call const& call, ChannelEvent const& event)
    {
        coordinator_.on_channel(turn(call), event);
    }
    void on_found(Call const& call, FindCoordinatorResponse const& response)
    {
        coordinator_.on_found(turn(call), response);
    }
    void on_lookup_lost(Call const& call) { coordinator_.on_lookup_lost(turn(call)); }
    // The metadata no longer lists this broker.
    void forget_broker(Call const& call, NodeId node);
    // TimerKind::group_heartbeat
    void on_timer() { member().on_timer(); }
    void close_connections(Out& out);

    std::string const& group() const { return plan_.group; }
    // Who commits offsets in a producer's transaction.
    GroupMetadata group_metadata() const;
    std::int32_t generation() const { return member().identity().generation; }
    std::string const& member_id() const { return member().identity().member; }
    std::vector<TopicPartition> const& assigned() const { return member().assigned(); }
    bool stable() const { return member().stable(); }
    bool is_busy_after(Duration absence) const { return member().is_busy_after(absence); }
    // The timeout of the JoinGroup request in flight; nothing if there is none.
    std::optional<Duration> pending_join_timeout() const;
    GroupStatistics const& statistics() const { return statistics_; }
    CoordinatorRequestManager const& link() const { return coordinator_; }

private:
    void choose_protocol();
    GroupMembership& member();
    GroupMembership const& member() const
    {
        return const_cast<ConsumerCoordinator*>(this)->member();
    }
    GroupTurn turn(Call const& call);

    ConsumerConfig config_;
    GroupPlan plan_;
    GroupStatistics statistics_;
    // -- One life.
    CoordinatorRequestManager coordinator_;
    CommitRequestManager commits_;
    EitherMember member_;
};

}  // namespace odradek::kafka
