// Events of the cluster's own: moments when it does something by itself.
#pragma once

#include <cstdint>

#include "sim/engine/agenda.h"

namespace odradek::kafka {

// In brackets what the payload says.
enum class TickKind : std::uint8_t {
    start_client,  // [its place among the clients]
    stop_client,
    settle,
    recheck,  // A metric may have been so for long enough now.
    rotate,   // Of the chaos: another subset of its faults.
    restart,  // [node]
    start_admin,
    close_client,  // [node; above it for how many milliseconds it is down]
    kill_client,
    restart_in_order,  // [number of the restarts]
    external_input,
    gateway_flush,
    programs,    // A deadline of the program lifecycle.
    supervisor,  // [node]
    scaling,
    idle_connections,
};

inline void schedule(sim::Agenda& agenda, sim::Instant at, TickKind kind, std::uint64_t payload = 0)
{
    agenda.schedule(at, sim::EventKind::tick, static_cast<std::uint8_t>(kind), {}, payload);
}

}  // namespace odradek::kafka
