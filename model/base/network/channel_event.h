// What happens on a channel, for whoever has it.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::kafka {

struct ChannelEvent {
    enum class Kind : std::uint8_t { connected, disconnected, response, timer };

    Kind kind{};
    Peer peer;                        // Of a timer: only the channel.
    std::int32_t correlation{0};      // Of a response.
    Message const* message{nullptr};  // Of a response.
    sim::DisconnectReason reason{};   // Of a disconnection.

    Channel channel() const { return static_cast<Channel>(peer.channel); }
};

constexpr bool is_of_channel(Timer timer)
{
    return timer.kind == static_cast<std::uint16_t>(TimerKind::network_client);
}
// It has the channel's number.
inline ChannelEvent timer_of_channel(Timer timer)
{
    return {ChannelEvent::Kind::timer, {{}, static_cast<std::uint8_t>(timer.index)}};
}

// For a role that has a handler for each.
template <class Role>
void hand_on(Role& role, Env const& env, ChannelEvent const& event, Out& out)
{
    switch (event.kind) {
    case ChannelEvent::Kind::connected:
        return role.on_connected(env, event.peer, out);
    case ChannelEvent::Kind::disconnected:
        return role.on_disconnected(env, event.peer, out);
    case ChannelEvent::Kind::response:
        return role.on_response(env, event.peer, event.correlation, *event.message, out);
    case ChannelEvent::Kind::timer:
        return role.on_timer(env, timer(TimerKind::network_client, event.peer.channel), out);
    }
}

}  // namespace odradek::kafka
