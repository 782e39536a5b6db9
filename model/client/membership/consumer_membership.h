// What a consumer knows of its membership in a group of KIP-848: what it is, in which epoch, what
// it is to have and what it has, and what its coordinator was told. Rules only: who sends
// heartbeats and calls the application back is in consumer_membership_manager.h.
//
// JOINING       -> RECONCILING, STABLE | the coordinator has answered
// RECONCILING   -> ACKNOWLEDGING       | commit, onPartitionsRevoked, onPartitionsAssigned
// ACKNOWLEDGING -> STABLE, RECONCILING | the next heartbeat says what it has
// any member    -> FENCED -> JOINING   | the coordinator does not count on it: onPartitionsLost
// any member    -> LEAVING -> STALE    | nobody has polled for max.poll.interval.ms
//
// Source: org.apache.kafka.clients.consumer.internals.{AbstractMembershipManager,
// ConsumerMembershipManager, ConsumerHeartbeatRequestManager, MemberState}; KIP-848, KIP-1082.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/protocol/group_state.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"

namespace odradek::kafka {

class ConsumerMembership {
public:
    using State = MembershipState;
    // Each that the coordinator gives it has a number of its own: what it is given twice it has to
    // acknowledge twice.
    struct Assignment {
        std::int64_t number{-1};                 // -1: none.
        std::vector<TopicPartition> partitions;  // Ascending.

        bool operator==(Assignment const&) const = default;
    };
    // What it asks for.
    struct Wish {
        std::string group;
        std::string client_id;
        std::string instance_id;  // Empty: a dynamic member.
        std::string rack;
        sim::Duration rebalance_timeout{};
        std::vector<std::string> topics;    // Ascending.
        std::string topic_regex;            // Empty: none.
        std::string assignor;               // Of the broker; empty: any.
        std::vector<TopicPartition> takes;  // Ascending: what counts as its own already.
    };

    explicit ConsumerMembership(std::string member_id = {}) : member_id_(std::move(member_id)) {}

    State state() const { return state_; }
    bool is(State state) const { return state_ == state; }
    // The states that it has entered since the last call, in order.
    std::vector<State> take_transitions() { return std::exchange(transitions_, {}); }
    std::int32_t epoch() const { return epoch_; }
    std::string const& member_id() const { return member_id_; }
    // Does its group count on it, as far as it knows?
    bool in_group() const { return epoch_ > 0; }
    // It has nothing to say to its coordinator.
    bool silent() const;
    // Not only when the next heartbeat is due.
    bool speaks_now() const;
    Assignment const& target() const { return target_; }
    Assignment const& current() const { return current_; }
    bool reconciled() const { return current_ == target_; }

    // -- What happens
    void join();
    // It says what has changed since it last did; everything when it joins, or after an error.
    ConsumerGroupHeartbeatRequest heartbeat(Wish const& wish);
    // True: it is to have something else.
    bool on_answer(ConsumerGroupHeartbeatResponse const& response);
    void on_failure() { said_ = {}; }
    // It has these now, all that it is to have or those whose topics it knows.
    void acknowledge(std::vector<TopicPartition> partitions);
    void fence();
    void fail();
    // Gives everything back and says that it leaves; for good, or until the application polls
    // again.
    void begin_leaving();
    void leave(bool is_static, bool stale);
    void forget_assignment();

private:
    void go(State to);

    std::string member_id_;
    std::int32_t epoch_{join_group_epoch};
    State state_{State::unsubscribed};
    std::vector<State> transitions_;
    Assignment target_;
    Assignment current_;
    bool stale_{false};  // It leaves because nobody polls.
    struct Said {
        std::optional<sim::Duration> rebalance_timeout;
        std::optional<std::vector<std::string>> topics;
        std::string topic_regex;
        std::string assignor;
        std::optional<Assignment> has;
    };
    Said said_;
};

// The way from what a member has to what it is to have.
struct ConsumerReconciliation {
    enum class Step : std::uint8_t { none, committing, revoking, assigning };

    Step step{Step::none};
    std::vector<TopicPartition> to;
    bool rejoined{false};  // Since it began.

    // If the member is on another way by now, this one ends here.
    bool aborted(ConsumerMembership const& member)
    {
        if (member.is(MembershipState::reconciling) && !rejoined)
            return false;
        step = Step::none;
        rejoined = false;
        return true;
    }
};

}  // namespace odradek::kafka
