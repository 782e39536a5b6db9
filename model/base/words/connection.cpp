#include "model/base/words/connection.h"

#include <fmt/format.h>

#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(NotForUs const& event, sim::Who const& node_names)
{
    return fmt::format("closes the connection: {} sent a {}, which this server does not handle",
                       name(event.client, node_names), event.request);
}

sim::Note words_of(ConnectionLost const& event, sim::Who const& node_names)
{
    std::string const peer = name(event.peer, node_names);
    char const* const reason = sim::to_string(event.reason);
    if (event.in_flight == 0)
        return fmt::format("connection to {} lost ({})", peer, reason);
    if (event.in_flight == 1)
        return fmt::format("1 request to {} failed without a response ({})", peer, reason);
    return fmt::format("{} requests to {} failed without a response ({})", event.in_flight, peer,
                       reason);
}

sim::Note words_of(ConnectionUnused const& event, sim::Who const& node_names)
{
    return fmt::format("closes the connection to {}: idle for {}", name(event.peer, node_names),
                       brief(event.idle));
}

sim::Note words_of(NotConnected const& event, sim::Who const& node_names)
{
    return fmt::format("could not connect to {} within the connection setup timeout",
                       name(event.peer, node_names));
}

sim::Note words_of(NotAnswered const& event, sim::Who const& node_names)
{
    return fmt::format("request {} to {} timed out after {}; closes the connection",
                       event.correlation_id, name(event.peer, node_names), brief(event.timeout));
}

sim::Note words_of(ConnectionRejected const& event, sim::Who const& node_names)
{
    sim::Note note = fmt::format("rejected connection from {}, address already has the configured "
                                 "maximum of {} connections",
                                 name(event.client, node_names), event.open_connections);
    note.plain = fmt::format(
        "rejects a connection from {}: its address has reached max.connections.per.ip ({})",
        name(event.client, node_names), event.open_connections);
    return note;
}

sim::Note words_of(ConnectionNotAccepted const& event, sim::Who const& node_names)
{
    sim::Note note =
        fmt::format("does not accept the connection from {} yet: {} connections are open",
                    name(event.client, node_names), event.open_connections);
    note.plain = fmt::format("leaves {} connected but waiting for a response: the limit of {} open "
                             "connections is reached (max.connections, nofile)",
                             name(event.client, node_names), event.open_connections);
    return note;
}

sim::Note words_of(ControllerFound const& event, sim::Who const& node_names)
{
    sim::Note note =
        fmt::format("now sends controller requests to {}", name(event.controller, node_names));
    note.plain = "";  // The quorum's leader change is already in the trace.
    return note;
}

sim::Note words_of(NotTheController const& event, sim::Who const& node_names)
{
    sim::Note note = fmt::format("{} is not the active controller; retries with the active one",
                                 name(event.peer, node_names));
    note.plain =
        fmt::format("learns that {} is not the active controller", name(event.peer, node_names));
    return note;
}

}  // namespace odradek::kafka::words
