// Tests the availability metrics that a comparison of KRaft and ZooKeeper mode prints.
#include <doctest/doctest.h>

#include <string>

#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

constexpr sim::Duration second{1'000'000'000};

AvailabilityResult availability(std::string const& controllers, std::string const& timeline)
{
    ModelCluster cluster({"/run/kafka=\"3.9\"", "/run/duration=100s", "/run/settle=30s",
                          "/cluster/controllers=" + controllers, "/timeline=[" + timeline + "]"});
    return cluster.finish().availability;
}

std::string const with_zookeeper = R"({ "mode": "zookeeper" })";
std::string const with_kraft = R"({ "mode": "kraft", "count": 3 })";

}  // namespace

TEST_CASE("availability: with ZooKeeper a deletion is over when the topic is gone")
{
    std::string const steps = R"(
        { "at": "20s", "do": "create-topic",
          "with": { "topic": "big", "partitions": 200, "replicationFactor": 2 } },
        { "at": "40s", "do": "delete-topic", "with": { "topic": "big" } })";
    AvailabilityResult const zookeeper = availability(with_zookeeper, steps);
    AvailabilityResult const kraft = availability(with_kraft, steps);
    REQUIRE(zookeeper.requests.size() == 2);
    REQUIRE(kraft.requests.size() == 2);
    CHECK(zookeeper.requests[1].what == "delete topic big");
    CHECK(zookeeper.requests[1].took > second);  // The znodes are deleted sequentially.
    CHECK(kraft.requests[1].took < second);
}

TEST_CASE("availability: a controller that is paused or without ZooKeeper counts as absent")
{
    AvailabilityResult const paused =
        availability(with_zookeeper, R"({ "at": "30s", "do": "pause", "target": "controller:active",
                             "for": "10s" })");
    CHECK(paused.without_controller >= second * 10);
    CHECK(paused.without_controller < second * 13);  // It has to reach ZooKeeper again.
    AvailabilityResult const alone = availability(
        with_zookeeper, R"({ "at": "30s", "do": "crash", "target": "zookeepers", "for": "10s" })");
    CHECK(alone.without_controller >= second * 10);
    CHECK(alone.without_controller < second * 20);
    CHECK(alone.without_leader == sim::Duration{});  // Existing leaders keep serving.
}

}  // namespace odradek::kafka::test
