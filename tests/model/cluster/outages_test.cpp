// Tests how long partitions are reported as leaderless, below min.insync.replicas or unwritable.
#include <doctest/doctest.h>

#include <string>

#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

AvailabilityResult after(std::string const& timeline, std::string const& more = "/run/seed=7")
{
    ModelCluster cluster({"/timeline=[" + timeline + "]", more});
    return cluster.finish().availability;
}

double longest(OutageResult::Spells const& spells)
{
    return static_cast<double>(spells.longest.ns) / 1e9;
}

OutageResult const& of_orders(AvailabilityResult const& availability)
{
    static OutageResult const none;
    for (AvailabilityResult::OfPartition const& one : availability.partitions)
        if (one.name == "orders-0")
            return one.outages;
    return none;
}

}  // namespace

TEST_CASE("outages: a partition whose leader dies has none until its session is over")
{
    AvailabilityResult const found =
        after(R"({ "at": "20s", "do": "crash", "target": "broker:1", "for": "15s" })");
    OutageResult const& orders = of_orders(found);
    CHECK(longest(orders.leaderless) > 8.0);
    CHECK(longest(orders.leaderless) < 11.0);
    CHECK(longest(orders.unwritable) >= longest(orders.leaderless));
    CHECK(found.without_leader == found.outages.leaderless.longest);
    REQUIRE_FALSE(found.faults.empty());
    CHECK(found.faults.front().what == "crash broker:1");
    CHECK(found.faults.front().first.ns == 20'000'000'000);
}

TEST_CASE("outages: a follower crash blocks writes, but the partition keeps its leader")
{
    OutageResult const orders =
        of_orders(after(R"({ "at": "20s", "do": "crash", "target": "broker:3", "for": "15s" })"));
    CHECK(longest(orders.leaderless) < 0.1);
    CHECK(longest(orders.unwritable) > 8.0);
    CHECK(longest(orders.unwritable) < 11.0);
    CHECK(orders.under_min_isr.count == 0);  // Two of three are enough.
}

TEST_CASE("outages: below min.insync.replicas a partition has a leader but is unwritable")
{
    OutageResult const orders = of_orders(after(
        R"({ "at": "20s", "do": "crash", "target": ["broker:2", "broker:3"], "for": "30s" })"));
    CHECK(longest(orders.leaderless) < 0.1);
    CHECK(longest(orders.under_min_isr) > 18.0);
    CHECK(longest(orders.unwritable) > 29.0);
}

TEST_CASE("outages: an isolated leader makes its partition unwritable")
{
    OutageResult const orders =
        of_orders(after(R"({ "at": "20s", "do": "isolate", "target": "broker:1", "for": "20s" })"));
    CHECK(longest(orders.unwritable) > 8.0);
    CHECK(longest(orders.unwritable) < 12.0);
}

TEST_CASE("outages: a clean rolling restart causes only brief outages")
{
    AvailabilityResult const found =
        after(R"({ "at": "10s", "do": "rolling-restart", "target": "brokers" })");
    REQUIRE(found.faults.size() == 1);
    CHECK(found.faults.front().what == "rolling-restart brokers");
    CHECK(found.faults.front().outages.unwritable.count >= 2);
    CHECK(longest(found.faults.front().outages.unwritable) < 1.0);
}

TEST_CASE("outages: a quiet cluster has none, and neither have its start and its end")
{
    AvailabilityResult const found = after("");
    CHECK(found.partitions.empty());
    CHECK(found.faults.empty());
    CHECK(found.without_leader == sim::Duration{});
}

TEST_CASE("outages: a bound on an outage metric fails only for an outage in its window")
{
    auto const held = [](std::string const& timeline, std::string const& bound) {
        ModelCluster cluster({"/timeline=[" + timeline + "]", "/expect/metrics=[" + bound + "]"});
        for (Finding const& each : expectations_of(cluster.finish()))
            if (each.source == Finding::Source::bound)
                return each.is_met();
        return false;
    };
    std::string const crash =
        R"({ "at": "20s", "do": "crash", "target": "broker:1", "for": "15s" })";
    std::string const at_most_5s =
        R"({ "metric": "partition.leaderless.time", "labels": { "topic": "orders" },
             "max": { "max": "5s" } })";
    CHECK(held("", at_most_5s));
    CHECK_FALSE(held(crash, at_most_5s));
    CHECK(held(crash, R"({ "metric": "partition.leaderless.time", "window": ["40s", "50s"],
                           "max": { "max": "5s" } })"));
}

TEST_CASE("outages: a step may wait until a partition has been unwritable for so long")
{
    // A request that waits for followers completes only after another write.
    AvailabilityResult const found = after(R"(
        { "at": "20s", "do": "crash", "target": ["broker:2", "broker:3"], "for": "60s" },
        { "when": { "metric": "partition.unwritable.time", "op": ">=", "value": "12s" },
          "do": "config", "with": { "topic": "orders", "set": { "min.insync.replicas": 1 } } })",
                                           "/workloads/payments/config/request.timeout.ms=1000");
    CHECK(longest(of_orders(found).unwritable) >= 12.0);
    CHECK(longest(of_orders(found).unwritable) < 14.0);
}

}  // namespace odradek::kafka::test
