// Resolves selectors to nodes when a step executes.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/cluster/situation.h"
#include "sim/random/chance.h"

namespace odradek::kafka {

// The selectors of one step share an instance and its random draws, so that `minority` and
// `majority` complement each other.
class Selection {
public:
    Selection() = default;  // Before the first step.
    // `trigger_node` is the node on which the step's trigger occurred. `requester` is the index of
    // the client whose request fired it.
    Selection(std::uint32_t step, std::optional<NodeId> trigger_node,
              std::optional<std::uint32_t> requester = {})
        : step_(step), trigger_node_(trigger_node), requester_(requester)
    {
    }

    std::vector<NodeId> resolve(Selector const& selector, Situation const& cluster,
                                sim::Chance& chance);

private:
    std::vector<NodeId> resolve_term(SelectorTerm const& term, Situation const& cluster,
                                     sim::Chance& chance);
    // `third`: the minority gets a third of the brokers instead of just under half.
    void split_servers(bool third, Situation const& cluster, sim::Chance& chance);

    std::uint32_t step_{0};
    std::optional<NodeId> trigger_node_;
    std::optional<std::uint32_t> requester_;
    std::vector<NodeId> minority_;  // A minority of the brokers, and one of the quorum.
    std::vector<NodeId> majority_;  // The remaining servers.
};

// The inverse of resolve(): names each node, or uses the collective term for all nodes of a kind.
Selector selector_of(std::vector<NodeId> const& nodes, Situation const& cluster);

}  // namespace odradek::kafka
