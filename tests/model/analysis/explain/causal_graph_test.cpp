#include "model/analysis/explain/causal_graph.h"

#include <doctest/doctest.h>

namespace odradek::tests::causal_graph_test {

using odradek::kafka::explain::CausalGraph;

namespace {

using Step = CausalGraph::Step;

// Steps by number, and what led to what.
CausalGraph graph_of(std::uint32_t steps, std::vector<CausalGraph::Edge> const& edges)
{
    CausalGraph graph;
    for (std::uint32_t i = 0; i < steps; ++i)
        graph.add_step();
    for (CausalGraph::Edge const& edge : edges)
        graph.add_cause(edge.effect, edge.cause);
    return graph;
}

std::vector<Step> slice(CausalGraph const& graph, Step effect)
{
    std::vector<Step> steps;
    auto const distances = graph.distances_to(effect);
    for (Step step = 0; step < graph.size(); ++step)
        if (distances[step])
            steps.push_back(step);
    return steps;
}

}  // namespace

TEST_CASE("a slice has what led to the effect, however far back, and nothing beside it")
{
    //  0 -> 1 -> 3 -> 5      2 -> 4 leads elsewhere
    CausalGraph const graph = graph_of(6, {{0, 1}, {1, 3}, {2, 4}, {3, 5}});

    CHECK(slice(graph, 5) == std::vector<Step>{0, 1, 3, 5});
    CHECK(slice(graph, 4) == std::vector<Step>{2, 4});
}

TEST_CASE("a step is as far away as its shortest way to the effect")
{
    //  0 -> 1 -> 2 -> 3, and 0 -> 3
    CausalGraph const graph = graph_of(4, {{0, 1}, {1, 2}, {2, 3}, {0, 3}});
    auto const distances = graph.distances_to(3);

    CHECK(distances[0] == 1);
    CHECK(distances[1] == 2);
    CHECK(distances[2] == 1);
    CHECK(distances[3] == 0);
}

TEST_CASE("inevitable is what lies on every way from the faults to the effect")
{
    // A crash (0) is noticed by two (1, 2), who make one elect a leader (3), which cuts its log
    // (4). What the clients do (5) leads to the loss (6) too, but not from the crash.
    CausalGraph const graph = graph_of(7, {{0, 1}, {0, 2}, {1, 3}, {2, 3}, {3, 4}, {4, 6}, {5, 6}});

    CHECK(graph.inevitable({0}, 6) == std::vector<Step>{0, 3, 4});
}

TEST_CASE("of two faults that lead there by ways of their own neither is inevitable")
{
    //  0 -> 2 -> 4,  1 -> 3 -> 4 -> 5
    CausalGraph const graph = graph_of(6, {{0, 2}, {1, 3}, {2, 4}, {3, 4}, {4, 5}});

    CHECK(graph.inevitable({0, 1}, 5) == std::vector<Step>{4});
}

TEST_CASE("without a way from the faults nothing is inevitable")
{
    CausalGraph const graph = graph_of(3, {{0, 1}});

    CHECK(graph.inevitable({0}, 2).empty());
    CHECK(graph.inevitable({}, 1).empty());
}

}  // namespace odradek::tests::causal_graph_test
