// A share consumer's membership: it finds the group coordinator, sends heartbeats and applies
// assignments. Source: org.apache.kafka.clients.consumer.internals.{ShareMembershipManager,
// ShareHeartbeatRequestManager, CoordinatorRequestManager}.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/share_group.h"
#include "model/client/share/context.h"
#include "model/client/under_way.h"

namespace odradek::kafka::share_client {

class Membership {
public:
    Membership(ConsumerConfig const& config, std::string member_id);

    // The background thread's step. Returns the time of its next one.
    Instant advance(Context const& context);
    void on_channel(Context const& context, ChannelEvent const& event);

    // The application is in poll(). The member leaves unless it polls again by `deadline`.
    void on_poll(Instant deadline);
    void leave();
    void disconnect(Out& out) { network_.close_all(out); }

    std::vector<TopicPartition> const& assigned() const { return assigned_; }
    bool is_member() const { return state_ == State::active && epoch_ > 0; }
    bool has_left() const { return state_ == State::left && in_flight_ == 0; }
    Error fatal_error() const { return fatal_error_; }

private:
    enum class State : std::uint8_t { active, leaving, left };
    struct Lookup {
        using Request = FindCoordinatorRequest;
    };
    struct Heartbeat {
        using Request = ShareGroupHeartbeatRequest;
    };
    struct Responses;

    void find_coordinator(Context const& context);
    void send_heartbeat(Context const& context);
    void on_heartbeat(Context const& context, ShareGroupHeartbeatResponse const& response);
    void reconcile(Context const& context);
    void reset(State state);

    NetworkClient network_;
    UnderWay<Lookup, Heartbeat> requests_;
    std::optional<NodeId> coordinator_;
    bool looking_up_{false};
    int in_flight_{0};  // Heartbeats.
    int failures_{0};
    Instant next_request_;
    Instant poll_deadline_{Instant::never()};

    std::string member_id_;
    State state_{State::active};
    std::int32_t epoch_{0};
    bool subscription_sent_{false};
    Error fatal_error_{Error::none};
    std::optional<std::vector<TopicPartition>> target_;
    std::vector<TopicPartition> assigned_;
};

}  // namespace odradek::kafka::share_client
