// Tests a live migration from ZooKeeper to KRaft, and the faults that delay it.
#include <doctest/doctest.h>

#include <optional>
#include <string>

#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

using State = MigrationDriverState;

ModelCluster migrating(std::string const& timeline, std::string const& duration = "200s")
{
    return ModelCluster({"/run/kafka=\"3.9\"", "/run/duration=" + duration,
                         R"(/cluster/controllers={ "mode": "zookeeper" })",
                         "/timeline=[" + timeline + "]"});
}

std::optional<NodeId> leader_of_quorum(ModelCluster& cluster)
{
    for (NodeId const node : cluster.is.controllers())
        if (cluster.is.engine().running(node) &&
            cluster.is.engine().process(node).as<RaftClient>()->is_leader())
            return node;
    return std::nullopt;
}

std::optional<State> state_of_driver(ModelCluster& cluster)
{
    std::optional<NodeId> const leader = leader_of_quorum(cluster);
    auto const* const driver =
        leader ? cluster.is.engine().process(*leader).as<KRaftMigrationDriver>() : nullptr;
    return driver != nullptr ? std::optional(driver->state()) : std::nullopt;
}

// Whether the controller has committed only part of the metadata from ZooKeeper.
bool is_copying(ModelCluster& cluster)
{
    std::optional<NodeId> const leader = leader_of_quorum(cluster);
    return leader &&
           cluster.is.engine().process(*leader).as<Controller>()->image().in_transaction();
}

std::size_t times(std::string const& text, std::string const& words)
{
    std::size_t count = 0;
    for (std::size_t at = text.find(words); at != std::string::npos; at = text.find(words, at + 1))
        ++count;
    return count;
}

std::size_t brokers_in_kraft_mode(ModelCluster& cluster)
{
    std::size_t count = 0;
    for (NodeId const node : cluster.is.brokers())
        count += cluster.is.engine().process(node).as<KafkaServer>() == nullptr ? 1 : 0;
    return count;
}

}  // namespace

TEST_CASE("a cluster leaves ZooKeeper step by step, and nothing that was sent is lost")
{
    ModelCluster cluster = migrating(R"({ "at": "20s", "do": "migrate" })");
    CHECK(cluster.run_until(200, [&] { return state_of_driver(cluster) == State::dual_write; }));
    CHECK(brokers_in_kraft_mode(cluster) == 0);
    CHECK(cluster.run_until(200, [&] { return brokers_in_kraft_mode(cluster) == 1; }));
    CHECK(cluster.run_until(200, [&] { return brokers_in_kraft_mode(cluster) == 3; }));
    RunResult const result = cluster.finish();
    CHECK(result.verdict == RunResult::Verdict::held);
    CHECK(cluster.is.image().zk_migration() == ZkMigrationState::post_migration);
}

TEST_CASE("controllers wait until every broker is registered with them")
{
    ModelCluster cluster = migrating(
        R"({ "at": "20s", "do": "migrate", "with": { "step": "controllers", "controllers": 1 } })",
        "60s");
    cluster.is.run_until(sim::Instant{} + sim::Duration{55'000'000'000});
    CHECK(state_of_driver(cluster) == State::wait_for_brokers);
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
}

TEST_CASE("dual write continues after a controller failover")
{
    ModelCluster cluster = migrating(R"(
        { "at": "20s", "do": "migrate", "with": { "step": "controllers" } },
        { "at": "25s", "do": "migrate", "with": { "step": "brokers" } },
        { "at": "110s", "do": "crash", "target": "controller:active", "for": "20s" },
        { "at": "140s", "do": "create-topic", "with": { "topic": "later", "partitions": 3 } })");
    cluster.is.run_until(sim::Instant{} + sim::Duration{105'000'000'000});
    CHECK(state_of_driver(cluster) == State::dual_write);
    cluster.is.run_until(sim::Instant{} + sim::Duration{125'000'000'000});
    CHECK(state_of_driver(cluster) == State::dual_write);
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
    CHECK(cluster.is.image().topic("later"));
}

TEST_CASE("a controller failover during the metadata copy restarts the copy")
{
    ModelCluster cluster = migrating(R"({ "at": "20s", "do": "migrate" })");
    cluster.listen();
    REQUIRE(cluster.run_until(100, [&] { return is_copying(cluster); }));
    cluster.is.crash(leader_of_quorum(cluster).value());
    CHECK(cluster.run_until(150, [&] { return state_of_driver(cluster) == State::dual_write; }));
    CHECK(times(cluster.story(), "aborting in-progress metadata transaction") == 1);
    // No invariant is violated, but the node that stays down cannot be restarted in KRaft mode.
    CHECK(cluster.finish().verdict == RunResult::Verdict::inconclusive);
}

TEST_CASE("the ensemble's leader dies while metadata are copied, and its successor has them too")
{
    ModelCluster cluster = migrating(R"({ "at": "20s", "do": "migrate" })");
    REQUIRE(cluster.run_until(100, [&] { return is_copying(cluster); }));
    for (NodeId const node : cluster.is.situation().roster.zookeepers())
        if (cluster.is.engine().process(node).as<zookeeper::Server>()->leads())
            cluster.is.crash(node);
    CHECK(cluster.run_until(150, [&] { return state_of_driver(cluster) == State::dual_write; }));
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
}

TEST_CASE("changes made during a ZooKeeper outage are written to it afterwards")
{
    ModelCluster cluster = migrating(R"(
        { "at": "20s", "do": "migrate", "with": { "step": "controllers", "controllers": 1 } },
        { "at": "25s", "do": "migrate", "with": { "step": "brokers" } },
        { "at": "100s", "do": "crash", "target": "zookeepers", "for": "20s" },
        { "at": "105s", "do": "create-topic", "with": { "topic": "later", "partitions": 3 } })");
    cluster.is.run_until(sim::Instant{} + sim::Duration{115'000'000'000});
    CHECK(cluster.is.image().topic("later"));
    RunResult const result = cluster.finish();
    CHECK(result.verdict == RunResult::Verdict::held);
    CHECK(find_law(result, "zookeeper-agrees-with-log").exercised == 1);
    CHECK(find_law(result, "log-before-zookeeper").exercised > 0);
}

TEST_CASE("a rollback from dual write keeps the changes made during the migration")
{
    ModelCluster cluster = migrating(R"(
        { "at": "20s", "do": "migrate", "with": { "step": "controllers", "controllers": 1 } },
        { "at": "25s", "do": "migrate", "with": { "step": "brokers" } },
        { "at": "90s", "do": "create-topic", "with": { "topic": "later", "partitions": 3 } },
        { "at": "100s", "do": "migrate", "with": { "step": "back" } })");
    cluster.is.run_until(sim::Instant{} + sim::Duration{99'000'000'000});
    CHECK(state_of_driver(cluster) == State::dual_write);
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
    NodeId const controller = cluster.is.active_controller().value();
    REQUIRE(cluster.is.engine().process(controller).as<KafkaController>() != nullptr);
    CHECK(cluster.is.image().topic("later"));
}

TEST_CASE("a rollback before the metadata copy needs no cleanup in ZooKeeper")
{
    ModelCluster cluster = migrating(R"(
        { "at": "20s", "do": "migrate", "with": { "step": "controllers", "controllers": 1 } },
        { "at": "40s", "do": "migrate", "with": { "step": "back" } })");
    cluster.listen();
    CHECK(cluster.finish().verdict == RunResult::Verdict::held);
    CHECK(cluster.is.active_controller());
    CHECK(times(cluster.story(), "zookeeper-shell") == 0);
}

TEST_CASE("a rollback of a finalized migration is rejected with a notice")
{
    ModelCluster cluster = migrating(R"(
        { "at": "20s", "do": "migrate" },
        { "at": "180s", "do": "migrate", "with": { "step": "back" } })");
    RunResult const result = cluster.finish();
    CHECK(cluster.is.image().zk_migration() == ZkMigrationState::post_migration);
    REQUIRE(notices_in(result).size() == 1);
    CHECK(notices_in(result).front().name == "step-refused");
    CHECK(notices_in(result).front().what.find("cannot be rolled back") != std::string::npos);
}

}  // namespace odradek::kafka::test
