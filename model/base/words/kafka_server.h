// Trace events of a broker in ZooKeeper mode: registration, shutdown and rejected controller
// requests.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// Events without parameters.
enum class ServerStep : std::uint8_t {
    connects,
    recovers,
    registers_after_expiry,        // Its session has expired.
    former_session,                // An earlier session left a registration, which is removed.
    requests_controlled_shutdown,  // Requests a controlled shutdown.
    knows_no_controller,
    may_stop,
    stops_anyway,
};
sim::Note words_of(ServerStep step, sim::Who const& node_names);

// The broker id is already registered, most likely by this broker's previous process.
struct BrokerIdTaken {
    BrokerId broker;
    sim::Duration backoff;
};
sim::Note words_of(BrokerIdTaken const& event, sim::Who const& node_names);

struct ClusterIdMismatch {
    std::string_view stored;
    std::string_view expected;
};
sim::Note words_of(ClusterIdMismatch const& event, sim::Who const& node_names);

// A controlled shutdown has not moved all leaderships yet.
struct StillLeads {
    std::size_t partitions{0};
};
sim::Note words_of(StillLeads const& event, sim::Who const& node_names);

struct ShutdownNotGranted {
    Error error{Error::none};  // Error::none if there was no response.
};
sim::Note words_of(ShutdownNotGranted const& event, sim::Who const& node_names);

// The broker rejects a controller request. `request` is Kafka's API name.
struct ControlRefused {
    std::string_view request;
    BrokerId controller;
    Epoch epoch;
    Error error;
};
sim::Note words_of(ControlRefused const& event, sim::Who const& node_names);

// The topic's configuration could not be read in this ZooKeeper session, so no log is created.
struct ConfigUnread {
    std::string_view topic;
};
sim::Note words_of(ConfigUnread const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
