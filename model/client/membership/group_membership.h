// The base class of both group protocols: a member's identity, assignment and polling state. See
// abstract_coordinator.h (classic) and consumer_membership_manager.h (KIP-848).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/words/consumer.h"
#include "model/client/membership/coordinator_requests.h"
#include "model/client/membership/group_metadata.h"
#include "model/client/membership/group_turn.h"

namespace odradek::kafka {

class GroupMembership {
public:
    GroupMembership() = default;
    GroupMembership(GroupMembership const&) = default;
    GroupMembership& operator=(GroupMembership const&) = default;
    virtual ~GroupMembership() = default;

    MemberIdentity const& identity() const { return identity_; }
    std::vector<TopicPartition> const& assigned() const { return assigned_; }
    virtual bool stable() const = 0;
    // A fatal error, such as a fenced instance ID or a rejection by the group.
    std::optional<Error> const& failed() const { return failed_; }
    void fail(Error error) { failed_ = error; }
    bool closing() const { return closing_ != Closing::no; }

    // -- The application
    virtual void start(GroupTurn const& context);
    // Replaces the subscription. `topics` is sorted.
    void subscribe(GroupTurn const& context, std::vector<std::string> topics);
    // Called when poll() starts or wakes up. Joins and commits as needed.
    void poll(GroupTurn const& context);
    // Records whether the application is in poll(). max.poll.interval.ms runs while it is not.
    virtual void set_polling(Instant now, bool polling);
    // The application is outside poll(), and its previous absence lasted at least that long.
    bool is_busy_after(Duration absence) const { return !polling_ && last_absence_ >= absence; }
    // Whether poll() blocks on the group, and returns no records, for up to its timeout.
    // `lacks_positions` means that some partition has no fetch position yet.
    virtual bool holds_poll(GroupTurn const& context, bool lacks_positions) const = 0;
    // close() or unsubscribe(): revokes all partitions and leaves. Only close() makes a final
    // auto-commit. Call it repeatedly until it returns true.
    bool close(GroupTurn const& context, words::MembershipReason reason);
    // Adds the times at which poll() must wake up.
    virtual void consider(NextOf& next) const = 0;

    // -- The heartbeat thread, at the end of every handler
    void beat(GroupTurn const& context);
    void on_timer() { timer_deadline_ = Instant::never(); }

    // -- For CommitRequestManager
    // Delays the join, or its next step, until `when`.
    void wait_until(Instant when) { not_before_ = when; }
    // Error::none if the member may commit.
    virtual Error may_commit() const { return Error::none; }
    virtual void on_commit_refused(GroupTurn const& /*context*/, MemberIdentity const& /*sent*/,
                                   Error /*error*/)
    {
    }
    virtual bool in_group() const { return !identity_.reset(); }
    virtual void add_member_identity(OffsetFetchRequest& /*request*/) const {}
    // The identity for a transactional commit. `current` is the member's identity now.
    virtual GroupMetadata committer(GroupMetadata current) const { return current; }

    // Called when the leave request completes or is lost.
    void on_leave_complete() { leave_in_flight_ = false; }

protected:
    enum class Closing : std::uint8_t { no, committing, leaving };

    virtual void on_poll(GroupTurn const& context) = 0;
    virtual void on_heartbeat_step(GroupTurn const& context, NextOf& next) = 0;
    // Called when the topics that match the pattern may have changed.
    virtual void on_subscription_change(GroupTurn const& context) = 0;
    // Called by close(), after the final commit.
    virtual void leave(GroupTurn const& context, words::MembershipReason reason) = 0;
    virtual bool commits_on_close() const { return true; }
    virtual bool revokes_on_close() const { return in_group(); }  // Otherwise they are lost.

    bool poll_timer_expired(GroupTurn const& context) const;  // No poll() for max.poll.interval.ms.
    // Precedes revoke_or_lose(). Returns false while the application's listener runs.
    static bool announce(GroupTurn const& context, std::vector<TopicPartition> const& partitions,
                         bool revoked);
    // Reports the partitions as revoked or, unless `revoked`, as lost.
    void revoke_or_lose(GroupTurn const& context, std::vector<TopicPartition> const& partitions,
                        bool revoked);
    void set_assigned(GroupTurn const& context, std::vector<TopicPartition> partitions);
    void trace(GroupTurn const& context, words::MembershipStep::Kind step,
               words::MembershipReason reason) const;
    void trace(GroupTurn const& context, words::MembershipError::Kind kind, Error error) const;

    MemberIdentity identity_;
    std::vector<TopicPartition> assigned_;  // Ascending.
    std::vector<std::string> topics_;       // The current subscription, sorted.
    Instant not_before_;
    // -- Heartbeats
    Instant last_poll_;
    bool polling_{true};
    Instant heartbeat_at_;
    bool heartbeat_in_flight_{false};
    int heartbeat_failures_{0};
    // -- Closing
    Closing closing_{Closing::no};
    bool leave_in_flight_{false};

private:
    void match_topic_pattern(GroupTurn const& context);

    std::uint64_t topics_matched_at_{
        0};  // The metadata update count when the pattern was last matched.
    Instant absent_since_;
    Duration last_absence_;
    Instant timer_deadline_{Instant::never()};
    std::optional<Error> failed_;
};

}  // namespace odradek::kafka
