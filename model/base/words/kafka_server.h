// What brokers with ZooKeeper decide of themselves: how they register and stop, and what a
// controller tells them in vain.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// What needs no figures.
enum class ServerStep : std::uint8_t {
    connects,
    recovers,
    registers_anew,   // Its session has expired.
    former_session,   // Has left a registration, which goes.
    asks_controller,  // Before it stops.
    knows_no_controller,
    may_stop,
    stops_anyway,
};
sim::Note words_of(ServerStep is, sim::Who const& who);

// Somebody else is registered as this broker; most likely its own former process.
struct BrokerIdTaken {
    BrokerId broker;
    sim::Duration again;
};
sim::Note words_of(BrokerIdTaken const& is, sim::Who const& who);

struct ClusterIdMismatch {
    std::string_view stored;
    std::string_view expected;
};
sim::Note words_of(ClusterIdMismatch const& is, sim::Who const& who);

struct StillLeads {
    std::size_t partitions{0};
};
sim::Note words_of(StillLeads const& is, sim::Who const& who);

struct ShutdownNotGranted {
    Error error{Error::none};  // none: no answer.
};
sim::Note words_of(ShutdownNotGranted const& is, sim::Who const& who);

// A request of a controller, by Kafka's name.
struct ControlRefused {
    std::string_view request;
    BrokerId controller;
    Epoch epoch;
    Error error;
};
sim::Note words_of(ControlRefused const& is, sim::Who const& who);

// ZooKeeper did not tell it in this session, so no log is made.
struct ConfigUnread {
    std::string_view topic;
};
sim::Note words_of(ConfigUnread const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
