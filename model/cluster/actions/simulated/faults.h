// Injects and reverts simulated network, request, power, disk and clock faults.
#pragma once

#include "model/cluster/actions/process_lifecycle.h"
#include "model/cluster/actions/simulated/processes.h"

namespace odradek::kafka {

struct SimulatedFaults {
    ActionContext const& context;
    LinkFaults& links;
    RequestFaults& requests;
    SecuritySteps& security;
    SimulatedProcesses& processes;
    ProcessLifecycle& lifecycle;

    void inject_on_links(ResolvedStep& step);
    void inject_on_addresses(ResolvedStep& step);
    void inject_on_host(ResolvedStep& step, NodeId node);
    void inject_on_remote_store(ResolvedStep& step);
    void revert(Undo const& change);
    bool heal_network(std::vector<NodeId> const& nodes, std::optional<std::uint32_t> step);

private:
    void lose_power(NodeId node, std::optional<PowerLoss> model);
};

}  // namespace odradek::kafka
