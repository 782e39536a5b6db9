// Forwards admin requests from a broker to the active controller, one at a time (KIP-590).
// Source: kafka.server.ForwardingManager.
#pragma once

#include <deque>
#include <optional>

#include "model/base/network/controller_channel.h"

namespace odradek::kafka::serving {

class Forwarder {
public:
    void enqueue(Env const& env, RequestId id, Message request);
    // Returns the request that the event's message responds to, if any.
    std::optional<RequestId> on_channel(Env const& env, ChannelEvent const& event, Out& out);
    // Removes a request that no controller has accepted within the retry timeout.
    std::optional<RequestId> take_expired(Env const& env);
    void send(Env const& env, std::optional<NodeId> controller, Out& out);

private:
    static constexpr Duration retry_timeout{60'000'000'000};

    struct Queued {
        RequestId id;
        Message request;
        Instant deadline;
    };

    ControllerChannel channel_{Channel::forwarding, retry_timeout};
    std::deque<Queued> queue_;  // The first may be in flight.
};

}  // namespace odradek::kafka::serving
