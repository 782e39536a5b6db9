// Runs add-broker and decommission steps as an operator does, on a simulated or a real cluster:
// it starts the new brokers, throttles and reassigns, removes the throttle, and then stops and
// unregisters the leaving brokers. Source of the throttling: ReassignPartitionsCommand.
#pragma once

#include <string>
#include <vector>

#include "model/cluster/actions/process_lifecycle.h"
#include "model/cluster/scaling/scaling.h"
#include "model/cluster/steps/script.h"

namespace odradek::kafka {

struct ScalingSteps {
    Scalings& scalings;
    Situation const& layout;
    ProcessStates const& states;
    Script& script;
    sim::Agenda& agenda;
    sim::Chance& random;
    ProcessLifecycle& processes;
    StepDriver& driver;
    RestartDriver& metadata;

    void begin(Action const& action, std::vector<NodeId> const& targets, Asked origin);
    void poll();  // Handles TickKind::scaling.

private:
    void advance(Scaling& step);
    void start(Scaling& step);
    void plan(Scaling& step);
    void await_copies(Scaling& step);
    void stop_brokers(Scaling& step);
    void find_stranded(Scaling& step, std::vector<PlannedPartition> const& partitions);
    void refuse(Scaling& step, std::string const& reason);
    void finish(Scaling& step);
    void enter(Scaling& step, Scaling::Phase phase, std::vector<Action> const& requests = {});
    NodeId node_of(BrokerId broker) const { return *layout.roster.broker_node(broker); }
};

}  // namespace odradek::kafka
