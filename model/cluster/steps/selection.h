// Whom a selector means at the moment when a step is performed.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/cluster/situation.h"
#include "sim/random/chance.h"

namespace odradek::kafka {

// One for each step: its selectors share what was drawn, so that a minority and the majority that
// are named in one step complement each other.
class Selection {
public:
    Selection() = default;  // Before the first step.
    // `there`: where that came to pass which the step has waited for.
    Selection(std::uint32_t step, std::optional<NodeId> there,
              std::optional<std::uint32_t> requester = {})
        : step_(step), there_(there), requester_(requester)
    {
    }

    std::vector<NodeId> resolve(Selector const& selector, Situation const& cluster,
                                sim::Chance& chance);

private:
    std::vector<NodeId> resolve_term(SelectorTerm const& term, Situation const& cluster,
                                     sim::Chance& chance);
    void split_servers(bool third, Situation const& cluster, sim::Chance& chance);

    std::uint32_t step_{0};
    std::optional<NodeId> there_;
    std::optional<std::uint32_t> requester_;
    std::vector<NodeId> minority_;  // Of brokers and of controllers.
    std::vector<NodeId> majority_;  // Everybody else.
};

// The other way round: each by its name, or all of a kind by the word for them.
Selector selector_of(std::vector<NodeId> const& nodes, Situation const& cluster);

}  // namespace odradek::kafka
