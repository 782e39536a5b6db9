// Tests clean and rolling restarts, and the `restart` action, which kills the process.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "model/cluster/process.h"
#include "model/kafka/replica/partition.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

using Isr = std::vector<std::int32_t>;

ModelCluster with_steps(std::string const& timeline)
{
    return ModelCluster({"/timeline=[" + timeline + "]", "/run/duration=150s"});
}

std::int32_t servers_down(ModelCluster const& cluster)
{
    std::int32_t down = 0;
    for (std::int32_t const id : {1, 2, 3})
        down += cluster.running(id) && !cluster.fenced(id) ? 0 : 1;
    return down;
}

}  // namespace

TEST_CASE("crash: a follower that is back within its session replicates before it registers")
{
    ModelCluster cluster =
        with_steps(R"({ "at": "20s", "do": "crash", "target": "broker:2", "for": "2s" })");
    auto const high_watermark = [&] { return cluster.replica(1)->log().high_watermark(); };
    cluster.run_until(21.9);
    REQUIRE(cluster.leader() == 1);
    Offset const written = cluster.replica(1)->log().end();
    CHECK(high_watermark() < written);
    cluster.run_until(23);
    CHECK(cluster.isr() == Isr{1, 2, 3});
    CHECK(high_watermark() >= written);
    CHECK(cluster.run_until(30, [&] { return cluster.fenced(2); }));  // Its old session ends.
    CHECK(cluster.run_until(40, [&] { return cluster.isr() == Isr{1, 2, 3}; }));
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
}

TEST_CASE("crash: a leader that is back within its session accepts no writes")
{
    ModelCluster cluster =
        with_steps(R"({ "at": "20s", "do": "crash", "target": "broker:1", "for": "2s" })");
    cluster.run_until(23);
    REQUIRE(cluster.replica(1) != nullptr);
    Offset const written = cluster.replica(1)->log().end();
    cluster.run_until(26);
    CHECK(cluster.leader() == 1);
    CHECK(cluster.replica(1)->log().end() == written);
    CHECK(cluster.run_until(30, [&] { return cluster.leader() != 1; }));
    CHECK(cluster.run_until(40, [&] { return cluster.isr() == Isr{1, 2, 3}; }));
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
}

TEST_CASE("clean-restart: a leader hands its partition over, is gone for its time, and comes back")
{
    ModelCluster cluster = with_steps(
        R"({ "at": "20s", "do": "clean-restart", "target": "leader:orders-0",
             "with": { "down": "3s" } })");
    cluster.run_until(20);
    REQUIRE(cluster.run_until(30, [&] { return !cluster.running(1); }));
    double const gone = static_cast<double>(cluster.is.now().ns) / 1e9;
    CHECK(gone < 25);  // No session has to expire.
    CHECK(cluster.leader() != 1);
    CHECK(cluster.leader() != -1);
    cluster.run_until(gone + 2.9);
    CHECK_FALSE(cluster.running(1));
    cluster.run_until(gone + 3.2);
    CHECK(cluster.running(1));
    CHECK(cluster.run_until(60, [&] { return cluster.isr() == Isr{1, 2, 3}; }));
    RunResult const result = cluster.finish();
    CHECK(result.process_crashes == 0);
    CHECK(result.unclean_elections == 0);
    CHECK(result.verdict == RunResult::Verdict::held);
}

TEST_CASE("rolling-restart: all brokers, each when the one before it is back in sync")
{
    ModelCluster cluster = with_steps(R"({ "at": "20s", "do": "rolling-restart" })");
    std::vector<std::int32_t> order;
    std::int32_t most_down = 0;
    cluster.run_until(150, [&] {
        if (cluster.is.now() >= sim::Instant{20'000'000'000}) {
            most_down = std::max(most_down, servers_down(cluster));
            for (std::int32_t const id : {1, 2, 3})
                if (!cluster.running(id) && (order.empty() || order.back() != id)) {
                    // The brokers that restarted earlier are back in sync.
                    CHECK(cluster.isr().size() >= 2);
                    order.push_back(id);
                }
        }
        return false;
    });
    CHECK(order == std::vector<std::int32_t>{1, 2, 3});
    CHECK(most_down == 1);
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
}

TEST_CASE("a step after a rolling restart waits until the last server is back")
{
    ModelCluster cluster = with_steps(
        R"({ "at": "20s", "do": "rolling-restart", "id": "round", "target": ["broker:2", "broker:3"] },
           { "after": "round", "do": "note", "with": { "text": "all are back" } })");
    REQUIRE(cluster.run_until(150, [&] { return cluster.is.deeds().size() == 2; }));
    CHECK(cluster.is.now() > sim::Instant{22'000'000'000});
    CHECK(cluster.isr() == Isr{1, 2, 3});
    CHECK(servers_down(cluster) == 0);
}

TEST_CASE("an unfinished rolling restart reports the server that it is waiting for")
{
    ModelCluster cluster(
        {R"(/run/duration=25s)", R"(/timeline=[{ "at": "20s", "do": "rolling-restart" }])"});
    RunResult const result = cluster.finish();
    CHECK(result.verdict == RunResult::Verdict::inconclusive);
    REQUIRE_FALSE(notices_in(result).empty());
    CHECK(notices_in(result).front().name == "step-unfinished");
    CHECK(notices_in(result).front().what.find("waiting for broker-1 to register") !=
          std::string::npos);
}

TEST_CASE("a rolling restart of controllers stops only one at a time")
{
    ModelCluster cluster(
        {R"(/cluster/controllers={"mode":"kraft","count":3})",
         R"(/timeline=[{"at":"20s","do":"rolling-restart","target":"controllers"}])"});
    std::size_t restarted = 0;
    std::size_t most_down = 0;
    std::vector<bool> was_up(3, true);
    cluster.run_until(60, [&] {
        std::size_t down = 0;
        for (std::size_t i = 0; i < 3; ++i) {
            bool const up = cluster.is.engine().running(cluster.is.controllers()[i]);
            if (cluster.is.now() > sim::Instant{20'000'000'000}) {
                restarted += up && !was_up[i] ? 1 : 0;
                down += up ? 0 : 1;
            }
            was_up[i] = up;
        }
        most_down = std::max(most_down, down);
        return false;
    });
    CHECK(restarted == 3);
    CHECK(most_down == 1);
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
}

TEST_CASE("restart: a server that runs is killed, and the result counts it")
{
    ModelCluster cluster =
        with_steps(R"({ "at": "20s", "do": "restart", "target": "leader:orders-0" })");
    cluster.listen();
    cluster.run_until(21);
    CHECK(cluster.leader() == 1);  // The controller has not noticed yet.
    CHECK(cluster.story().find("broker-1 is killed and restarted") != std::string::npos);
    CHECK(cluster.finish().process_crashes == 1);
}

}  // namespace odradek::kafka::test
