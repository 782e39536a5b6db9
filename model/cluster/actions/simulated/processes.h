// Starts, stops and pauses the processes in the engine.
#pragma once

#include "model/cluster/actions/simulated/clients.h"
#include "model/cluster/actions/simulated/server_supervisor.h"
#include "model/cluster/faults/process_states.h"

namespace odradek::kafka {

class SimulatedProcesses final : public ProcessDriver {
public:
    SimulatedProcesses(ActionContext const& context, ProcessStates& states,
                       SimulatedClients& clients, std::uint64_t& crashes)
        : context_(context), states_(states), clients_(clients), crashes_(crashes)
    {
    }

    void before_change() override { context_.observer.before_change(); }
    bool is_running(NodeId node) override { return engine_.running(node); }
    bool has_power(NodeId node) override { return engine_.has_power(engine_.host_of(node)); }
    void start(NodeId node) override;
    void crash(NodeId node) override;
    void shut_down(NodeId node) override;
    void left_down(NodeId node) override;
    void pause(NodeId node) override;
    void pause_ended(NodeId node) override;
    void repair(NodeId node) override;

    // Kills the process if it runs, and starts it even if a fault keeps it down.
    void restart(NodeId node);
    // Lets a producer send its overdue records, and plan its next ones by the new clock.
    void before_clock_change(NodeId node);
    bool any_needs_repair();
    ServerSupervisor supervisor() { return {context_, states_}; }

private:
    void send_overdue_records(NodeId node);
    bool has_offline_directory(NodeId node) const;

    ActionContext const& context_;
    Engine& engine_{context_.engine};
    ProcessStates& states_;
    SimulatedClients& clients_;
    std::uint64_t& crashes_;
};

}  // namespace odradek::kafka
