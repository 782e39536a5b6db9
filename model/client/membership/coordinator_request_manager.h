// Finds a consumer's group coordinator, and tracks the requests in flight to it. The coordinator
// has a separate connection, so that a waiting fetch cannot delay a heartbeat.
// Source: org.apache.kafka.clients.consumer.internals.{CoordinatorRequestManager,
// AbstractCoordinator (lookupCoordinator, markCoordinatorUnknown)}; KIP-266.
#pragma once

#include <optional>
#include <utility>

#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/network/channel_event.h"
#include "model/base/network/network_client.h"
#include "model/base/words/consumer.h"
#include "model/client/membership/coordinator_requests.h"
#include "model/client/membership/group_turn.h"

namespace odradek::kafka {

// The settings for one of the consumer's network clients; the coordinator has its own channel.
NetworkClient::Config network_of(ConsumerConfig const& config, Channel channel);

class CoordinatorRequestManager {
public:
    explicit CoordinatorRequestManager(ConsumerConfig const& config)
        : network_(network_of(config, Channel::group_coordinator))
    {
    }

    bool known() const { return coordinator_.has_value(); }
    std::optional<NodeId> node() const { return coordinator_; }
    NetworkClient const& network() const { return network_; }
    // When the coordinator was last known to be alive.
    Instant heard() const { return last_response_; }
    void record_response(Instant now) { last_response_ = now; }
    // Sends FindCoordinator to any broker.
    void look_up(GroupTurn const& context);
    void on_found(GroupTurn const& context, FindCoordinatorResponse const& response);
    void on_lookup_lost(GroupTurn const& context);
    bool is_looking_up() const { return lookup_in_flight_; }
    Instant looks_at() const { return lookup_at_; }  // The earliest time of the next lookup.
    // The time of the next lookup although a coordinator is known; usually never.
    Instant requery_at(GroupTurn const& context) const;
    // Forgets the coordinator, which forces a new lookup, and fails the requests in flight to it.
    void mark_unknown(GroupTurn const& context, words::CoordinatorNews::Kind reason);
    // Whether the connection is ready. Starts connecting if necessary.
    bool ready(GroupTurn const& context);
    bool has_requests_in_flight() const
    {
        return coordinator_ && network_.open(*coordinator_) &&
               network_.in_flight(*coordinator_) != 0;
    }
    bool connected() const { return coordinator_ && network_.ready(*coordinator_); }
    // Requires ready().
    template <class Asked>
    void send(GroupTurn const& context, typename Asked::Request request, Asked asked,
              Duration timeout = {})
    {
        requests_.send(network_, context.env, *coordinator_, std::move(request), std::move(asked),
                       context.out, timeout);
    }
    // Whether an auto-commit is in flight, either periodic or before a revocation.
    bool has_auto_commit_in_flight() const;

    void on_channel(GroupTurn const& context, ChannelEvent const& event);
    void close(Out& out) { network_.close_all(out); }

private:
    struct Answers;

    void fail_lookup(GroupTurn const& context);
    void on_disconnected(GroupTurn const& context, NetworkClient::Lost const& lost);

    NetworkClient network_;
    CoordinatorRequests requests_;
    std::optional<NodeId> coordinator_;
    bool lookup_in_flight_{false};
    Instant lookup_at_;
    int lookup_failures_{0};
    Instant last_response_;
};

}  // namespace odradek::kafka
