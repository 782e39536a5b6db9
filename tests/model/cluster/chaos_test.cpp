// Chaos: faults that wait for their moment, and those that a scenario gets by name.
#include <doctest/doctest.h>

#include <string>

#include "model/cluster/process.h"
#include "model/kafka/replica/partition.h"
#include "model/scenario/chaos_profiles.h"
#include "model/scenario/selector.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

namespace {

constexpr sim::Instant at(double seconds)
{
    return sim::Instant{static_cast<std::int64_t>(seconds * 1e9)};
}

}  // namespace

TEST_CASE("a fault can strike between an append and its high watermark, where it was appended")
{
    ModelCluster cluster(
        {R"(/chaos={"from":"10s","faults":[{"every":"5s","when":{"event":"RecordsAppended"},
                    "do":"pause","target":"there","for":"2s"}]})"});
    auto const& deeds = cluster.is.deeds();

    REQUIRE(cluster.run_until(59, [&] { return !deeds.empty(); }));

    // Records come every 10 ms; what was appended before its time had come did not count.
    CHECK(deeds.front().at > at(15));
    CHECK(deeds.front().at < at(15.1));
    CHECK(to_string(deeds.front().action.target) == "broker:1");
    Partition const& leader = *cluster.replica(1);
    CHECK(leader.log().end() > leader.log().high_watermark());

    REQUIRE(cluster.run_until(59, [&] { return deeds.size() == 2; }));
    CHECK(deeds.back().at > at(20));
}

TEST_CASE("within every chaos profile a cluster keeps its promises, and is put to the test")
{
    for (ChaosProfile const& profile : chaos_profiles()) {
        if (profile.name == "application" || profile.name == "services")
            continue;  // They need programs: see tests/programs/chaos_profile_test.py.
        CAPTURE(profile.name);
        std::uint64_t faults = 0;
        for (std::uint64_t const seed : {1, 2, 3}) {
            CAPTURE(seed);
            ModelCluster cluster({"/chaos/profile=" + std::string{profile.name},
                                  R"(/chaos/swarm=true)", "/chaos/until=55s"},
                                 seed);
            RunResult const result = cluster.finish();
            CHECK(result.verdict == RunResult::Verdict::held);
            faults += result.faults;
        }
        CHECK(faults > 3);
    }
}

TEST_CASE("what a scenario says beside a chaos profile counts more, and its faults come on top")
{
    Scenario const plain = make_scenario({"/chaos/profile=light"});
    Scenario const scenario =
        make_scenario({R"(/chaos={"profile":"light","from":"9s","budget":{"brokersDown":2},
                    "faults":[{"every":"5s","do":"shutdown","target":"broker:2","for":"1s"}]})"});

    REQUIRE(scenario.chaos->faults.size() == plain.chaos->faults.size() + 1);
    CHECK(scenario.chaos->faults.front() == plain.chaos->faults.front());
    CHECK(scenario.chaos->faults.back().action.verb == Verb::shutdown);
    CHECK(scenario.chaos->from == sim::Duration{9'000'000'000});
    CHECK(scenario.chaos->budget.brokers_down == 2);
    CHECK(scenario.chaos->budget.replicas_down_per_partition == 1);
}

}  // namespace odradek::kafka::test
