// Implements cluster.supervisor: restarts a server that exited, with the kubelet's crash-loop
// back-off (doBackOff, flowcontrol.Backoff), kills a server whose shutdown takes too long, and
// probes the brokers (prober.worker).
//
// A step or the end of a fault that starts a server resets its back-off, and a shutdown cancels a
// pending restart. The chaos budget does not prevent a kill. In the settle phase, a server restarts
// 1 s after an exit, but one that a probe stopped keeps its back-off. The grace period still
// applies.
#pragma once

#include <optional>
#include <string>

#include "model/cluster/actions/sequencer.h"
#include "model/cluster/actions/simulated/context.h"
#include "model/cluster/outcome/server_incidents.h"

namespace odradek::kafka {

// Ignores clients, and schedules nothing if the scenario has no supervisor.
struct ServerSupervisor {
    ActionContext const& context;
    ProcessStates& states;

    void started(NodeId node);
    void begin_probes(NodeId node);
    void shutdown_began(NodeId node);
    // Schedules a restart and returns its story line, unless the process is to stay down.
    std::optional<std::string> exited(NodeId node);
    // Handles TickKind::supervisor. Its deadline may have been cancelled.
    void on_deadline(NodeId node, ProcessLifecycle& lifecycle, TimelineState& timeline,
                     ServerIncidents& incidents);

private:
    SupervisorSpec const* spec_for(NodeId node) const;
    sim::Instant schedule_deadline(NodeId node, sim::Duration delay);
    ProbeSpec const* current_probe(NodeId node) const;
    void probe(NodeId node, ProcessLifecycle& lifecycle, ServerIncidents& incidents);
    void restart(NodeId node, ProcessLifecycle& lifecycle, TimelineState& timeline);
};

}  // namespace odradek::kafka
