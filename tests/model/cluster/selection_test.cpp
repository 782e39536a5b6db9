// Tests the resolution of selectors to nodes.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "model/cluster/steps/selection.h"
#include "model/scenario/selector.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

using Nodes = std::vector<NodeId>;

Selector selector(std::string_view term) { return {{parse_selector_term(term).value.value()}}; }

Nodes resolve(Selection& selection, ModelCluster& cluster, std::string_view term)
{
    return selection.resolve(selector(term), cluster.is.situation(), cluster.is.engine().chance());
}

Nodes sorted(Nodes nodes)
{
    std::sort(nodes.begin(), nodes.end());
    return nodes;
}

}  // namespace

TEST_CASE("a minority and the majority of one step complement each other")
{
    ModelCluster cluster({R"(/cluster/controllers={ "mode": "kraft", "count": 5 })"});
    for (std::uint32_t step = 0; step < 5; ++step) {
        CAPTURE(step);
        Selection selection(step, std::nullopt);
        Nodes const minority = resolve(selection, cluster, "minority");
        Nodes both = resolve(selection, cluster, "majority");
        CHECK(minority.size() == 3);  // One of three brokers, two of five controllers.
        both.insert(both.end(), minority.begin(), minority.end());
        CHECK(sorted(both) == sorted(cluster.is.situation().roster.servers()));
    }
}

TEST_CASE("a random selector draws distinct nodes, independently for each step")
{
    ModelCluster cluster({R"(/cluster/brokers={ "count": 9 })"});
    std::vector<Nodes> drawn;
    for (std::uint32_t step = 0; step < 20; ++step) {
        Selection selection(step, std::nullopt);
        Nodes const two = sorted(resolve(selection, cluster, "broker:*(2)"));
        REQUIRE(two.size() == 2);
        CHECK(two[0] != two[1]);
        if (std::find(drawn.begin(), drawn.end(), two) == drawn.end())
            drawn.push_back(two);
    }
    CHECK(drawn.size() > 5);
}

TEST_CASE("nodes convert back to a selector, with a collective name for all of one role")
{
    ModelCluster cluster({R"(/cluster/controllers={ "mode": "kraft", "count": 3 })"});
    Situation const now = cluster.is.situation();
    auto const written = [&](Nodes const& nodes) { return to_string(selector_of(nodes, now)); };

    CHECK(written({cluster.broker(2)}) == "broker:2");
    CHECK(written(cluster.is.brokers()) == "brokers");
    CHECK(written({cluster.is.controllers()[1], cluster.client("audit[0]")}) ==
          "controller:1, client:audit[0]");
    Nodes all = cluster.is.controllers();
    all.insert(all.end(), cluster.is.brokers().begin(), cluster.is.brokers().end());
    CHECK(written(all) == "controllers, brokers");
}

TEST_CASE("ZooKeeper servers convert to and from selectors")
{
    ModelCluster cluster;
    Roster roster;
    roster.add_server(cluster.controller(), {Roster::Role::zookeeper});
    roster.add_server(cluster.broker(1), {Roster::Role::broker});
    MetadataImage const image;
    Situation const now{cluster.is.scenario(), cluster.is.engine(), roster, cluster.is.names(),
                        image};
    Selection selection;

    for (std::string_view const term : {"zookeepers", "zk:0"})
        CHECK(selection.resolve(selector(term), now, cluster.is.engine().chance()) ==
              Nodes{cluster.controller()});
    CHECK(to_string(selector_of({cluster.controller()}, now)) == "zk:0");
}

}  // namespace odradek::kafka::test
