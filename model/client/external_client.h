// The endpoint of an external client on the simulated network. The ExternalGateway keeps its state.
#pragma once

#include "model/base/messages/wire_frame.h"
#include "model/base/network/channel_event.h"
#include "model/base/observations/wire.h"

namespace odradek::kafka {

struct ExternalClient {
    // Set for a program instance, whose connections stay open until the real process has exited.
    bool waits_for_program{false};
    bool stop_requested{false};
    RequestId last_request{};  // From another program. It identifies their connection.

    void on_start(Env const&, Out&) {}
    void on_timer(Env const&, Timer, Out&) {}
    void on_shutdown(Env const&, Out& out)
    {
        stop_requested = true;
        if (!waits_for_program)
            out.exit();
    }
    void on_request(Env const&, RequestId request, Message const& message, Out& out)
    {
        last_request = request;
        out.finish(request);
        out.observe(WireEvent{WireEvent::Kind::received, 0, get<WireFrame>(message).payload});
    }
    void on_channel(Env const&, ChannelEvent const& event, Out& out)
    {
        WireEvent seen{WireEvent::Kind::disconnected, event.peer.channel, {}};
        if (event.kind == ChannelEvent::Kind::connected)
            seen.kind = WireEvent::Kind::connected;
        if (event.kind == ChannelEvent::Kind::response) {
            seen.kind = WireEvent::Kind::delivered;
            seen.payload = get<WireFrame>(*event.message).payload;
        }
        out.observe(std::move(seen));
    }
};

}  // namespace odradek::kafka
