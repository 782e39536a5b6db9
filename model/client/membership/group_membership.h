// What every member of a group has, however it speaks to its coordinator: who it is, what it has,
// and an application that polls or does not. A classic member is in abstract_coordinator.h, one of
// KIP-848 in consumer_membership_manager.h.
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
    // Fatal: another process has its instance id, the group does not take it.
    std::optional<Error> const& failed() const { return failed_; }
    void fail(Error error) { failed_ = error; }
    bool closing() const { return closing_ != Closing::no; }

    // -- The application
    virtual void start(GroupTurn const& at);
    // poll() was called, or goes on: joins when it must, commits when it is time.
    void poll(GroupTurn const& at);
    // Somebody is in poll(), or nobody: max.poll.interval.ms runs.
    virtual void set_polling(Instant now, bool polling);
    // Does the application's call of poll() wait for something of the group, and give nothing out
    // as long as it may take? `lacks_positions`: it does not know yet where to read some partition.
    virtual bool holds_poll(GroupTurn const& at, bool lacks_positions) const = 0;
    // consumer.close(): commits what commits by the clock, gives everything back and leaves. Called
    // again until it says that nothing is left to wait for.
    bool close(GroupTurn const& at);
    // When the application, in poll(), has something to do next.
    virtual void consider(NextOf& next) const = 0;

    // -- The heartbeat thread, at the end of every handler
    void beat(GroupTurn const& at);
    void on_timer() { armed_ = Instant::never(); }

    // -- For its commits
    // Not before then does it join, or go on.
    void wait_until(Instant when) { not_before_ = when; }
    // None: it may.
    virtual Error may_commit() const { return Error::none; }
    virtual void on_commit_refused(GroupTurn const& /*at*/, MemberIdentity const& /*sent*/,
                                   Error /*error*/)
    {
    }
    virtual bool in_group() const { return !identity_.reset(); }
    virtual void sign(OffsetFetchRequest& /*request*/) const {}
    // Who commits in a transaction; `now`: who it is now.
    virtual GroupMetadata committer(GroupMetadata now) const { return now; }

    // The coordinator knows that it has left, or will never know.
    void left() { leave_under_way_ = false; }

protected:
    enum class Closing : std::uint8_t { no, committing, leaving };

    virtual void on_poll(GroupTurn const& at) = 0;
    virtual void on_beat(GroupTurn const& at, NextOf& next) = 0;
    // Others match its pattern.
    virtual void on_other_topics(GroupTurn const& at) = 0;
    // It is closed, and has committed.
    virtual void leave(GroupTurn const& at) = 0;
    virtual bool commits_at_end() const { return true; }

    bool idle(GroupTurn const& at) const;  // Nobody has polled for max.poll.interval.ms.
    void give_up(GroupTurn const& at, std::vector<TopicPartition> const& partitions, bool revoked);
    void set_assigned(GroupTurn const& at, std::vector<TopicPartition> partitions);
    void say(GroupTurn const& at, words::MembershipStep::Kind step,
             words::MembershipReason why) const;
    void say(GroupTurn const& at, words::MembershipError::Kind what, Error error) const;

    MemberIdentity identity_;
    std::vector<TopicPartition> assigned_;  // Ascending.
    std::vector<std::string> topics_;       // That it subscribes to now; ascending.
    Instant not_before_;
    // -- Heartbeats
    Instant last_poll_;
    bool polling_{true};
    Instant heartbeat_at_;
    bool heartbeat_under_way_{false};
    int heartbeat_failures_{0};
    // -- The end
    Closing closing_{Closing::no};
    bool leave_under_way_{false};

private:
    void look_at_topics(GroupTurn const& at);

    std::uint64_t topics_seen_{0};  // In which metadata it looked for them.
    Instant armed_{Instant::never()};
    std::optional<Error> failed_;
};

}  // namespace odradek::kafka
