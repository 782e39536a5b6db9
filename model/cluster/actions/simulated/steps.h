// Admits random faults within the chaos budget, traces each step, and routes its action.
#pragma once

#include "model/cluster/actions/sequencer.h"
#include "model/cluster/actions/simulated/faults.h"
#include "model/cluster/faults/chaos.h"
#include "model/cluster/faults/chaos_budget.h"

namespace odradek::kafka {

class SimulatedSteps final : public StepDriver {
public:
    struct Admission {
        TimelineState const& timeline;
        Swarm const& swarm;
        ChaosBudget& budget;
        std::uint64_t& applied;
        std::uint64_t& skipped;
    };
    SimulatedSteps(ActionContext const& context, SimulatedFaults& faults, SimulatedClients& clients,
                   Admission admission)
        : context_(context), faults_(faults), clients_(clients), admission_(admission)
    {
    }

    std::vector<NodeId> resolve(Selector const& selector, Selection& selection,
                                std::uint32_t step) override;
    bool admits(ResolvedStep const& step) override;
    void before_step(ResolvedStep const& step, Deed const& record) override;
    void apply(ResolvedStep& step, Deed& record) override;
    void rejected(Asked step, std::string const& reason) override;
    void submit(Asked step, std::vector<Action> const& actions) override;
    bool has_requests_in_flight() override { return clients_.has_admin_work(); }
    void announce(Asked step, std::string const& progress) override;
    void after_step(ResolvedStep const& step) override;
    void fault_expired(ActiveFault const& fault, Deed const& record) override;
    void revert(Undo const& change) override { faults_.revert(change); }
    bool heal_network(std::vector<NodeId> const& nodes, std::optional<std::uint32_t> step) override
    {
        return faults_.heal_network(nodes, step);
    }

private:
    ActionContext const& context_;
    SimulatedFaults& faults_;
    SimulatedClients& clients_;
    Admission admission_;
    std::size_t requests_before_{0};
};

}  // namespace odradek::kafka
