// Finds the topics, tables and lines in which the IDs of all inputs of a probe appear.
#pragma once

#include "tools/cli/commands/test/starter/probe.h"

namespace odradek::cli {

struct FlowInput {
    std::string noun;
    DraftJson endpoint;                // Without "id".
    std::vector<ItemFields> items;     // Those that require an output.
    std::vector<ItemFields> others{};  // Unfinished calls, and the programs' own records.
};

struct ProposedFlow {
    std::string store;  // For the user: "topic orders".
    DraftJson json;
    std::set<std::string> consumers{};  // Its output would be missing without their work.
    std::string source{};               // For the user, if the input is a store.
};

struct ProposedFlows {
    std::vector<ProposedFlow> flows;
    std::vector<std::string> remarks;  // On the stores that get no flow.
    bool has_partial_output{false};    // A store has only some of the IDs, or of their updates.
    bool may_miss_updates{false};      // Probe::unconsumed_stores would show them.
};

ProposedFlows propose_flows(FlowInput const& input, Probe const& probe, ScenarioDraft const& draft);

std::vector<std::string> unchecked_consumers(std::vector<ProposedFlow> const& flows,
                                             Probe const& probe);

}  // namespace odradek::cli
