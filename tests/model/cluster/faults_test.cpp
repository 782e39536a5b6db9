// Tests process and link faults. An effect lasts until the last overlapping fault ends.
#include <doctest/doctest.h>

#include <vector>

#include "model/cluster/faults/faults.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

Action action(Verb verb, bool symmetric = true)
{
    Action action;
    action.verb = verb;
    action.symmetric = symmetric;
    return action;
}

}  // namespace

TEST_CASE("a process restarts when the last fault that keeps it down has ended")
{
    ModelCluster cluster({R"(/timeline=[{"at":"1s","do":"crash","target":"broker:1","for":"2s"},
        {"at":"2s","do":"crash","target":"broker:1","for":"2s"}])"});
    cluster.run_until(3.5);
    CHECK_FALSE(cluster.running(1));
    Cluster copy = cluster.is;
    copy.run_until(sim::Instant{4'500'000'000});
    CHECK(copy.engine().running(cluster.broker(1)));
    CHECK_FALSE(cluster.running(1));  // A copy acts only on its own processes.
    cluster.run_until(4.5);
    CHECK(cluster.running(1));
}

TEST_CASE("a start waits for a controlled shutdown that is in progress")
{
    ModelCluster cluster(
        {R"(/timeline=[{"at":"10s","do":"shutdown","target":"broker:1","for":"1ms"}])"});
    cluster.run_until(10.002);
    CHECK(cluster.running(1));
    CHECK(cluster.is.engine().incarnation(cluster.broker(1)) == 1);
    cluster.run_until(20);
    CHECK(cluster.running(1));
    CHECK(cluster.is.engine().incarnation(cluster.broker(1)) == 2);
}

TEST_CASE("a process resumes when the last of its pauses has ended")
{
    ModelCluster cluster({R"(/timeline=[{"at":"1s","do":"pause","target":"broker:1","for":"2s"},
        {"at":"2s","do":"pause","target":"broker:1","for":"2s"}])"});
    cluster.run_until(3.5);
    CHECK(cluster.is.engine().state(cluster.broker(1)) == sim::ProcessState::paused);
    cluster.run_until(4.5);
    CHECK(cluster.is.engine().state(cluster.broker(1)) == sim::ProcessState::running);
}

TEST_CASE("a link that two steps cut is restored when both end, or by a heal")
{
    ModelCluster cluster;
    Engine& engine = cluster.is.engine();
    HostId const a = engine.host_of(cluster.broker(1));
    HostId const b = engine.host_of(cluster.broker(2));
    LinkFaults links;
    Action const cut = action(Verb::partition);

    LinkFaults::Fault const first = links.add(engine, cut, 1, a, b);
    LinkFaults::Fault const second = links.add(engine, cut, 2, a, b);
    links.end(engine, first);
    CHECK(engine.network().is_blocked(a, b));
    links.end(engine, second);
    CHECK_FALSE(engine.network().is_blocked(a, b));

    LinkFaults::Fault const third = links.add(engine, cut, 3, a, b);
    LinkFaults::Fault const fourth = links.add(engine, cut, 4, b, a);
    links.heal(engine, {a}, 3);
    CHECK_FALSE(engine.network().is_blocked(a, b));
    CHECK(engine.network().is_blocked(b, a));
    links.heal(engine, {}, std::nullopt);
    engine.network().block(a, b);  // An unrelated block.
    links.end(engine, third);      // Already healed.
    links.end(engine, fourth);
    CHECK(engine.network().is_blocked(a, b));
}

TEST_CASE("isolation cuts all links of a node, or only the outgoing ones if asymmetric")
{
    ModelCluster cluster;
    Engine const& engine = cluster.is.engine();
    std::vector<NodeId> const alone{cluster.broker(1)};
    std::size_t const others = engine.node_count() - 1;

    CHECK(links_of(action(Verb::isolate), alone, {}, engine).size() == 2 * others);
    auto const one_way = links_of(action(Verb::isolate, false), alone, {}, engine);
    CHECK(one_way.size() == others);
    for (auto const& [from, to] : one_way)
        CHECK(from == engine.host_of(alone.front()));
}

TEST_CASE("all sides of a network partition except the largest count as impaired")
{
    ModelCluster cluster;
    Roster const& roster = cluster.is.situation().roster;
    std::vector<NodeId> const small{cluster.broker(3), cluster.client("audit[0]")};
    std::vector<NodeId> const large{cluster.controller(), cluster.broker(1), cluster.broker(2)};

    Impact const impact = impact_of(action(Verb::partition), {}, {large, small}, roster);
    CHECK(impact.impaired == std::vector<NodeId>{cluster.broker(3)});  // Only servers count.
    CHECK(impact.touched.size() == 5);
}

}  // namespace odradek::kafka::test
