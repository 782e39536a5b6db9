// A network or timer event that is dispatched to the owner of a channel.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::kafka {

struct ChannelEvent {
    enum class Kind : std::uint8_t { connected, disconnected, response, timer };

    Kind kind{};
    Peer peer;                        // For a timer, only the channel is set.
    std::int32_t correlation{0};      // Only for a response.
    Message const* message{nullptr};  // Only for a response.
    sim::DisconnectReason reason{};   // Only for a disconnection.

    Channel channel() const { return static_cast<Channel>(peer.channel); }
};

constexpr bool is_of_channel(Timer timer)
{
    return timer.kind == static_cast<std::uint16_t>(TimerKind::network_client);
}
// The timer's index is the channel number.
inline ChannelEvent timer_of_channel(Timer timer)
{
    return {ChannelEvent::Kind::timer, {{}, static_cast<std::uint8_t>(timer.index)}};
}

// Calls the role's handler for the event's kind.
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
