// An active fault: the nodes that it affects, and the actions that undo it.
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

// The nodes on each side of a network partition.
using Sides = std::vector<std::vector<NodeId>>;

struct Impact {
    std::vector<NodeId> impaired;  // Servers that cannot work during the fault.
    std::vector<NodeId> touched;   // All affected nodes.
};
Impact impact_of(Action const& action, std::vector<NodeId> const& targets, Sides const& sides,
                 Roster const& roster);

// Undo actions, which run when the fault ends.
struct RestartStoppedProcess {
    NodeId node;
};
struct Resume {
    NodeId node;
};
struct PowerOn {
    NodeId node;
};
struct RemoveOverride {
    std::uint32_t setting{0};  // The ID of a workload override (Settings).
};
struct ProxyFault {
    int number{0};  // Identifies a network fault between real processes.
};
struct RemoteStoreFault {
    std::uint32_t number{0};
};
using Undo = std::variant<RestartStoppedProcess, Resume, PowerOn, RemoveOverride, LinkFaults::Fault,
                          DiskFault, ClockFault, ProxyFault, DisarmRequestFault, RemoteStoreFault,
                          UndoSecurityStep>;

struct ActiveFault {
    sim::Timeline::Due due;
    Impact impact;
    std::vector<Undo> undo;
};

}  // namespace odradek::kafka
