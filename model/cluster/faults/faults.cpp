#include "model/cluster/faults/faults.h"

#include <algorithm>

#include "model/scenario/verbs.h"

namespace odradek::kafka {

Impact impact_of(Action const& action, std::vector<NodeId> const& targets, Sides const& sides,
                 Roster const& roster)
{
    Impact impact;
    impact.touched = targets;
    for (std::vector<NodeId> const& side : sides)
        impact.touched.insert(impact.touched.end(), side.begin(), side.end());

    auto const impair = [&](std::vector<NodeId> const& nodes) {
        std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(impact.impaired),
                     [&](NodeId node) { return roster.is_server(node); });
    };
    if (verb_row(action.verb).has(VerbRow::disables))
        impair(targets);
    if (action.verb == Verb::partition) {
        // All but the largest side.
        auto const largest =
            std::max_element(sides.begin(), sides.end(),
                             [](auto const& a, auto const& b) { return a.size() < b.size(); });
        for (auto side = sides.begin(); side != sides.end(); ++side)
            if (side != largest)
                impair(*side);
    }
    std::sort(impact.impaired.begin(), impact.impaired.end());
    impact.impaired.erase(std::unique(impact.impaired.begin(), impact.impaired.end()),
                          impact.impaired.end());
    return impact;
}

}  // namespace odradek::kafka
