// Something that was done to a cluster and has an end: whom it is about, and how it is taken back.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "model/cluster/faults/host_faults.h"
#include "model/cluster/faults/link_faults.h"
#include "model/cluster/faults/request_faults.h"
#include "model/cluster/faults/security_steps.h"
#include "model/cluster/roster.h"
#include "sim/engine/timeline.h"

namespace odradek::kafka {

// Sides of a cut: who is on each.
using Sides = std::vector<std::vector<NodeId>>;

struct Impact {
    std::vector<NodeId> impaired;  // Servers that cannot do their work meanwhile.
    std::vector<NodeId> touched;   // Everybody whom it is about at all.
};
Impact impact_of(Action const& action, std::vector<NodeId> const& targets, Sides const& sides,
                 Roster const& roster);

// One thing to be done when its time is over.
struct StartAgain {
    NodeId node;
};
struct Resume {
    NodeId node;
};
struct PowerOn {
    NodeId node;
};
struct Unset {
    std::uint32_t setting{0};  // Of a workload.
};
struct ProxyFault {
    int number{0};  // Identifies a network fault between real processes.
};
struct RemoteStoreFault {
    std::uint32_t number{0};
};
using Undo =
    std::variant<StartAgain, Resume, PowerOn, Unset, LinkFaults::Fault, DiskFault, ClockFault,
                 ProxyFault, DisarmRequestFault, RemoteStoreFault, UndoSecurityStep>;

struct ActiveFault {
    sim::Timeline::Due due;
    Impact impact;
    std::vector<Undo> undo;
};

}  // namespace odradek::kafka
