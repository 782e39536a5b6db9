// A member of a group of KIP-848: what is done in the application's poll(), and what goes on beside
// it. Rules of the membership alone are in consumer_membership.h.
//
// application, each time that it calls poll() | background thread, at the end of every handler
// begins a reconciliation if it commits by    | else begins it; commits before it, then has the
// the clock                                   | application called back
// onPartitionsRevoked, -Assigned, -Lost       | what has been done so far is told at once
//                                             | heartbeats; leaves when nobody polls
//
// Source: org.apache.kafka.clients.consumer.internals.{AsyncKafkaConsumer,
// ApplicationEventProcessor, AbstractMembershipManager, AbstractHeartbeatRequestManager,
// CommitRequestManager}; KIP-848.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/client/membership/consumer_membership.h"
#include "model/client/membership/group_membership.h"

namespace odradek::kafka {

class ConsumerMembershipManager final : public GroupMembership {
public:
    void start(GroupTurn const& at) override;
    bool stable() const override { return is_.is(MembershipState::stable); }
    void set_polling(Instant now, bool polling) override;
    bool holds_poll(GroupTurn const& at, bool lacks_positions) const override
    {
        return lacks_positions && at.config.poll_waits_for_positions;
    }
    void consider(NextOf& next) const override;

    bool in_group() const override { return is_.in_group(); }
    void sign(OffsetFetchRequest& request) const override;
    GroupMetadata committer(GroupMetadata now) const override;

    // -- Answers
    // Not if it was sent before the member left, and is answered when it has joined again.
    bool counts(GroupTurn const& at, asked::ConsumerGroupHeartbeat const& asked) const;
    void on_heartbeat(GroupTurn const& at, ConsumerGroupHeartbeatResponse const& response);
    void fail_heartbeat(GroupTurn const& at, Error error);

private:
    // What the application is called back for, the next time that it polls.
    struct Callback {
        enum class Kind : std::uint8_t { revoked, assigned, lost };
        Kind kind{Kind::revoked};
        std::vector<TopicPartition> partitions{};
    };
    using Why = words::MembershipReason;

    // -- The application
    void on_poll(GroupTurn const& at) override;
    void on_other_topics(GroupTurn const& /*at*/) override
    {
        resubscribed_ = resubscribed_ || !topics_.empty();
    }
    void leave(GroupTurn const& at) override;
    void call_back(GroupTurn const& at, Callback const& callback);
    void release_assignment(GroupTurn const& at);
    void join_group(GroupTurn const& at, Why why);
    void await_round(GroupTurn const& at);
    // -- From what it has to what it is to have
    void begin_reconciliation(GroupTurn const& at, bool in_poll);
    void go_on_with_reconciliation(GroupTurn const& at);
    void begin_assignment(GroupTurn const& at);
    bool has_any() const;
    // -- The background thread
    void on_beat(GroupTurn const& at, NextOf& next) override;
    void send_heartbeat(GroupTurn const& at);
    ConsumerMembership::Wish wish(GroupTurn const& at) const;
    Duration heartbeat_backoff(GroupTurn const& at);
    void fence(GroupTurn const& at, Error error);
    void tell(GroupTurn const& at);

    ConsumerMembership is_;
    ConsumerReconciliation reconciliation_;
    std::vector<Callback> callbacks_;
    std::optional<Error> fatal_;  // poll() will throw it.
    MembershipState told_{MembershipState::unsubscribed};
    Duration heartbeat_interval_;
    int times_left_{0};
    // The last epoch that the coordinator assigned. It outlives the membership.
    std::int32_t last_epoch_{no_generation};
    Instant polled_at_;           // The application called poll() then, and waits in it.
    Instant round_at_;            // It calls poll() again then, and has something to do there.
    bool resubscribed_{false};    // It has found its topics by itself (before 4.0).
    bool has_poll_event_{false};  // The background thread has yet to handle the last poll().
};

}  // namespace odradek::kafka
