// Tests the chaos budget by scheduling far more random faults than it allows.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "model/cluster/situation.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

std::string controllers(int count)
{
    return R"(/cluster/controllers={ "mode": "kraft", "count": )" + std::to_string(count) + " }";
}

// Injects a 20 s fault every 2 s.
std::string chaos(std::string const& verb, std::string const& target, std::string const& budget)
{
    return R"(/chaos={"from":"10s","faults":[{"every":"2s","do":")" + verb + R"(","target":")" +
           target + R"(","for":"20s"}],"budget":{)" + budget + "}}";
}

// The minimum number of running nodes before the faults are healed.
std::size_t fewest_running(ModelCluster& cluster, std::vector<NodeId> const& of)
{
    std::size_t fewest = of.size();
    cluster.run_until(59, [&] {
        auto const at_work = std::count_if(of.begin(), of.end(), [&](NodeId node) {
            return cluster.is.engine().state(node) == sim::ProcessState::running;
        });
        if (cluster.is.now() > sim::Instant{} + sim::Duration{1'000'000'000})  // All have started.
            fewest = std::min(fewest, static_cast<std::size_t>(at_work));
        return false;
    });
    return fewest;
}

}  // namespace

TEST_CASE("chaos can keep its distance from a power loss in the timeline")
{
    auto const fewest_brokers = [](std::string const& budget) {
        ModelCluster cluster(
            {chaos("crash", "broker:2", budget),
             R"(/timeline=[{"at":"40s","do":"power-loss","target":"broker:1","for":"5s"}])"});
        return fewest_running(cluster, cluster.is.situation().roster.brokers());
    };
    CHECK(fewest_brokers(R"("brokersDown":1)") == 1);
    CHECK(fewest_brokers(R"("brokersDown":1,"avoidTimelineDataLoss":true)") == 2);
}

TEST_CASE("chaos that keeps the quorum leaves the majority of the controllers at work")
{
    auto const crashes = [](std::string const& budget) {
        return ModelCluster({controllers(3), chaos("crash", "controllers(1)", budget)});
    };
    ModelCluster kept = crashes(R"("keepQuorum":true)");
    CHECK(fewest_running(kept, kept.is.controllers()) == 2);
    CHECK(kept.finish().faults_skipped > 0);
    ModelCluster open = crashes(R"("keepQuorum":false)");
    CHECK(fewest_running(open, open.is.controllers()) < 2);

    ModelCluster five({controllers(5), chaos("pause", "controllers(1)", R"("keepQuorum":true)")});
    CHECK(fewest_running(five, five.is.controllers()) == 3);
}

TEST_CASE("chaos stops no more brokers or controllers at a time than its budget says")
{
    ModelCluster brokers({chaos("crash", "broker:*(1)", R"("brokersDown":1)")});
    CHECK(fewest_running(brokers, brokers.is.brokers()) == 2);
    CHECK(brokers.finish().faults_skipped > 0);

    ModelCluster quorum(
        {controllers(5), chaos("pause", "controllers(1)", R"("controllersDown":1)")});
    CHECK(fewest_running(quorum, quorum.is.controllers()) == 4);

    ModelCluster none({chaos("crash", "broker:*(1)", R"("brokersDown":0)")});
    CHECK(fewest_running(none, none.is.brokers()) == 3);
    CHECK(none.finish().faults == 0);
}

TEST_CASE("a broker that the timeline stopped counts against brokersDown")
{
    ModelCluster cluster({R"(/timeline=[{"at":"5s","do":"crash","target":"broker:3"}])",
                          chaos("crash", "broker:1", R"("brokersDown":1)")});
    RunResult const result = cluster.finish();
    CHECK(result.faults == 1);
    CHECK(result.faults_skipped > 0);
}

TEST_CASE("a budget for each partition lets brokers fail together that share none")
{
    ModelCluster cluster(
        {R"(/cluster/brokers={"count":4})",
         R"(/topics={"orders":{"assignment":{"0":[1,2]}},"bills":{"assignment":{"0":[3,4]}}})",
         chaos("crash", "broker:*(1)", R"("replicasDownPerPartition":1)")});
    bool together = false;
    bool too_many = false;
    cluster.run_until(59, [&] {
        bool const orders_hit = !cluster.running(1) || !cluster.running(2);
        bool const bills_hit = !cluster.running(3) || !cluster.running(4);
        together |= orders_hit && bills_hit;
        too_many |= cluster.is.now() > sim::Instant{} + sim::Duration{1'000'000'000} &&
                    ((!cluster.running(1) && !cluster.running(2)) ||
                     (!cluster.running(3) && !cluster.running(4)));
        return false;
    });
    CHECK(together);
    CHECK_FALSE(too_many);
}

TEST_CASE("keepInSync allows a power loss only if an in-sync replica keeps all its data")
{
    std::string const all_at_once = "brokers";
    ModelCluster kept({chaos("power-loss", all_at_once, R"("keepInSync":1)")});
    RunResult const result = kept.finish();
    CHECK(result.power_losses == 0);
    CHECK(result.faults_skipped > 0);
    CHECK(result.verdict == RunResult::Verdict::held);

    ModelCluster open({chaos("power-loss", all_at_once, "")});
    CHECK(open.finish().verdict == RunResult::Verdict::violated);

    // The budget allows a power loss once the previous victim is back in sync.
    ModelCluster each({chaos("power-loss", "broker:*(1)", R"("keepInSync":1)")}, 3);
    RunResult const survived = each.finish();
    CHECK(survived.power_losses > 0);
    CHECK(survived.verdict == RunResult::Verdict::held);
}

}  // namespace odradek::kafka::test
