// A member of a KIP-848 group. Its state machine is in consumer_membership.h; this class divides
// the work between two threads.
//
// The application thread, in poll(), starts a reconciliation if auto-commit is enabled. It also
// runs onPartitionsRevoked, onPartitionsAssigned and onPartitionsLost.
//
// The background thread runs at the end of every handler. It starts the other reconciliations,
// commits before them, queues the callbacks and acknowledges progress immediately. It also sends
// heartbeats, and leaves the group when the application stops polling.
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

    // -- Responses
    // False for a stale response, whose heartbeat was sent before the member left and rejoined.
    bool counts(GroupTurn const& at, asked::ConsumerGroupHeartbeat const& asked) const;
    void on_heartbeat(GroupTurn const& at, ConsumerGroupHeartbeatResponse const& response);
    void fail_heartbeat(GroupTurn const& at, Error error);

private:
    // A rebalance callback that runs in the next poll().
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
    void signal_lost(GroupTurn const& at);
    void release_assignment(GroupTurn const& at);
    void join_group(GroupTurn const& at, Why why);
    void await_round(GroupTurn const& at);
    // -- Reconciliation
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
    Instant polled_at_;           // The start of the poll() that the application is waiting in.
    Instant round_at_;            // The start of the next poll() that has work to do.
    bool resubscribed_{false};    // The client resolved its topic pattern itself (before 4.0).
    bool has_poll_event_{false};  // The background thread has yet to handle the last poll().
};

}  // namespace odradek::kafka
