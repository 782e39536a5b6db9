// Trace events of connections between processes.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/network/connection.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// A request type that this process does not handle.
struct NotForUs {
    sim::NodeId client;
    char const* request;
};
sim::Note words_of(NotForUs const& event, sim::Who const& node_names);

struct ConnectionLost {
    sim::NodeId peer;
    std::size_t in_flight{0};  // The requests in flight.
    sim::DisconnectReason reason;
};
sim::Note words_of(ConnectionLost const& event, sim::Who const& node_names);

// An idle connection is closed.
struct ConnectionUnused {
    sim::NodeId peer;
    sim::Duration idle;
};
sim::Note words_of(ConnectionUnused const& event, sim::Who const& node_names);

// The connection setup has timed out.
struct NotConnected {
    sim::NodeId peer;
};
sim::Note words_of(NotConnected const& event, sim::Who const& node_names);

// A request has timed out, so its connection is closed.
struct NotAnswered {
    sim::NodeId peer;
    std::int32_t correlation_id{0};
    sim::Duration timeout;
};
sim::Note words_of(NotAnswered const& event, sim::Who const& node_names);

// A server has reached its total or per-address connection limit.
struct ConnectionRejected {
    sim::NodeId client;
    std::uint32_t open_connections{0};
};
sim::Note words_of(ConnectionRejected const& event, sim::Who const& node_names);

// The connection waits in the accept queue, because too many are open.
struct ConnectionNotAccepted {
    sim::NodeId client;
    std::uint32_t open_connections{0};
};
sim::Note words_of(ConnectionNotAccepted const& event, sim::Who const& node_names);

// The node to which a broker now sends controller requests.
struct ControllerFound {
    sim::NodeId controller;
};
sim::Note words_of(ControllerFound const& event, sim::Who const& node_names);

struct NotTheController {
    sim::NodeId peer;
};
sim::Note words_of(NotTheController const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
