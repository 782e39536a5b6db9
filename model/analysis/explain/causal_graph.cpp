#include "model/analysis/explain/causal_graph.h"

#include <algorithm>

#include <boost/graph/adjacency_list.hpp>
#include <boost/graph/dominator_tree.hpp>

#include "sim/ensure.h"

namespace odradek::kafka::explain {

void CausalGraph::add_cause(Step effect, Step cause)
{
    ENSURE(cause < effect && effect < steps_, "a cause happens before its effect");
    ENSURE(edges_.empty() || edges_.back().effect <= effect,
           "causes are added in the order of their effects");
    for (auto edge = edges_.rbegin(); edge != edges_.rend() && edge->effect == effect; ++edge)
        if (edge->cause == cause)
            return;
    edges_.push_back({cause, effect});
}

std::vector<std::optional<std::uint32_t>> CausalGraph::distances_to(Step effect) const
{
    std::vector<std::optional<std::uint32_t>> distances(steps_);
    distances[effect] = 0;
    // Backwards, so that all ways on from a step are known before those that lead to it.
    for (auto edge = edges_.rbegin(); edge != edges_.rend(); ++edge)
        if (std::optional<std::uint32_t> const rest = distances[edge->effect])
            distances[edge->cause] = std::min(distances[edge->cause].value_or(steps_), *rest + 1);
    return distances;
}

std::vector<CausalGraph::Step> CausalGraph::inevitable(std::vector<Step> const& roots,
                                                       Step effect) const
{
    using Graph = boost::adjacency_list<boost::vecS, boost::vecS, boost::bidirectionalS>;
    // One beginning for all roots. What led to a root is of no interest: it may have others.
    Step const beginning = steps_;
    Graph graph(steps_ + std::size_t{1});
    std::vector<bool> reached(steps_);
    for (Step const root : roots) {
        reached[root] = true;
        boost::add_edge(beginning, root, graph);
    }
    // What does not come from them leads nowhere here; lengauer_tarjan_dominator_tree() expects
    // that it is not there.
    for (Edge const& edge : edges_)
        if (reached[edge.cause]) {
            reached[edge.effect] = true;
            boost::add_edge(edge.cause, edge.effect, graph);
        }
    std::vector<std::size_t> parents(steps_ + std::size_t{1}, Graph::null_vertex());
    boost::lengauer_tarjan_dominator_tree(
        graph, boost::vertex(beginning, graph),
        boost::make_iterator_property_map(parents.begin(), boost::get(boost::vertex_index, graph)));
    std::vector<Step> steps;
    for (std::size_t at = parents[effect]; at != Graph::null_vertex() && at != beginning;
         at = parents[at])
        steps.push_back(static_cast<Step>(at));
    std::reverse(steps.begin(), steps.end());
    return steps;
}

}  // namespace odradek::kafka::explain
