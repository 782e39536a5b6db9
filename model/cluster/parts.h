// What a cluster is made of, for its own files.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "model/cluster/faults/chaos.h"
#include "model/cluster/faults/chaos_budget.h"
#include "model/cluster/faults/faults.h"
#include "model/cluster/faults/lives.h"
#include "model/cluster/figures/availability.h"
#include "model/cluster/figures/figures.h"
#include "model/cluster/figures/measures.h"
#include "model/cluster/machinery.h"
#include "model/cluster/outcome/notices.h"
#include "model/cluster/process.h"
#include "model/cluster/repeated_facts.h"
#include "model/cluster/steps/operator.h"
#include "model/cluster/steps/restarts.h"
#include "model/cluster/steps/script.h"
#include "model/cluster/steps/selection.h"
#include "model/cluster/steps/settings.h"
#include "model/cluster/steps/watches.h"

namespace odradek::kafka {

struct Cluster::Parts {
    Parts(std::shared_ptr<Scenario const> const& scenario, std::size_t processes);

    Script script;
    // -- What is done to it.
    Lives lives;
    LinkFaults links;
    std::vector<Done> under_way;
    std::vector<Deed> deeds;
    Swarm swarm;
    Ambushes ambushes;
    ChaosBudget budget;
    Machinery machinery;
    std::vector<sim::Note> notes;  // What has come of the action that is being performed.
    // -- What is asked of it.
    Operator operators;
    WaitingOrders waiting;
    Settings settings;
    Restarts restarts;
    // -- What is seen of it.
    Watches watches;
    Measures measures;
    Figures figures;
    Availability availability;
    ServerIncidents incidents;
    Saturation saturation;
    std::uint64_t metadata_turn{1};  // Another one whenever the controllers may know more or less.
    std::optional<NodeId> decider;   // The active controller, as it was seen last.
    Offset facts_until{0};   // Of the metadata log: what stands before it was stated already.
    RepeatedFacts repeated;  // With ZooKeeper.
    std::optional<NodeId> speaker;  // Whose doing is being looked at.
};

}  // namespace odradek::kafka
