// Requests on one channel, whose callers poll for the responses. A call is not retried.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "model/base/network/channel_event.h"
#include "model/base/network/network_client.h"
#include "model/kafka/broker/tiered/poll_context.h"

namespace odradek::kafka::tiered {

using CallId = std::uint64_t;
inline constexpr CallId no_call = 0;

class CallClient {
public:
    struct Reply {
        std::optional<Message> message;

        // Null if the connection failed or the request timed out.
        template <class Response>
        Response const* as() const
        {
            return message ? get_if<Response>(&*message) : nullptr;
        }
    };

    explicit CallClient(Channel channel);

    // The default timeout is that of Kafka's clients.
    CallId call(ServiceContext const& at, NodeId node, Message request, Duration timeout = {});
    // If the call has ended, resets `id` and returns the reply.
    std::optional<Reply> take(CallId& id);
    void forget(CallId& id) { calls_.erase(std::exchange(id, no_call)); }
    // Ignores the events of other channels.
    void on_channel(ServiceContext const& at, ChannelEvent const& event);

private:
    struct Call {
        NodeId node;
        Duration timeout;
        std::optional<Message> unsent;
        std::optional<Reply> reply{};
    };

    void send(ServiceContext const& at, CallId id, Call& call);
    void fail(NodeId node);

    NetworkClient client_;
    std::map<CallId, Call> calls_;
    CallId last_{no_call};
};

}  // namespace odradek::kafka::tiered
