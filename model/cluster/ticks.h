// Timer events that the cluster schedules for itself.
#pragma once

#include <cstdint>

#include "sim/engine/agenda.h"

namespace odradek::kafka {

// The payload is given in brackets.
enum class TickKind : std::uint8_t {
    start_client,  // [client index]
    stop_client,
    settle,   // Begins the final phase, in which the cluster recovers without faults.
    recheck,  // A metric condition may now have held for long enough.
    rotate,   // Enables another subset of the chaos faults.
    restart,  // [node]
    start_admin,
    close_client,  // [node; downtime in milliseconds in the upper bits]
    kill_client,
    restart_in_order,  // [index of the restart round]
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
