// Tests that spilling the old entries of logs, files and checkers (sim/containers/long_list.h) does
// not change a run.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/kafka/replica/partition.h"
#include "tests/support/model_cluster.h"
#include "tests/support/short_packs.h"

namespace odradek::tests::long_logs_test {

using kafka::test::ModelCluster;

// The run's digest, trace, violations and invariant counts.
std::string run_summary(std::vector<std::string> const& set, bool expects_spill)
{
    ModelCluster cluster(set);
    cluster.listen();
    kafka::RunResult const result = cluster.finish();
    REQUIRE((cluster.is.state().replicas.back().batches.put_away() != 0) == expects_spill);
    std::string text = result.digest + cluster.story();
    for (kafka::Finding const& violation : kafka::test::violations_of(result))
        text += fmt::format("{} {} {}\n", violation.what, violation.count,
                            sim::print(violation.because));
    for (sim::Property const& law : result.properties)
        text += fmt::format("{} {}\n", law.name, law.exercised);
    return text;
}

TEST_CASE("spilling nearly all log entries does not change the digest, trace or violations")
{
    std::string const late_reader = "/workloads/audit/start=20s";
    for (std::vector<std::string> set : std::vector<std::vector<std::string>>{
             {late_reader},
             {R"(/timeline=[{"at":"15s","do":"power-loss","target":"brokers","for":"2s"}])"},
             {"/workloads/payments/config/acks=1",
              "/workloads/payments/config/enable.idempotence=false",
              R"(/timeline=[{"at":"10s","do":"isolate","target":"broker:1","for":"12s"}])"},
             {late_reader, "/topics/orders/config/cleanup.policy=compact",
              "/topics/orders/config/segment.ms=3000",
              R"(/workloads/payments/key={"gen":"uniform","cardinality":500})"},
         }) {
        CAPTURE(set.back());
        set.emplace_back("/run/duration=25s");
        std::string const unspilled = run_summary(set, false);
        test::ShortPacks const short_packs;
        CHECK(run_summary(set, true) == unspilled);
    }
}

TEST_CASE("the final check finds a flipped bit in a spilled batch")
{
    std::vector<std::string> const set{
        "/run/duration=50s", "/workloads/payments/rate=20/s",
        R"(/timeline=[{"at":"45s","do":"disk-corrupt","target":"broker:2","with":{"bits":5}}])"};
    std::string const unspilled = run_summary(set, false);
    CHECK(unspilled.find("is corrupt on broker-2") != std::string::npos);
    test::ShortPacks const short_packs;
    CHECK(run_summary(set, true) == unspilled);
}

TEST_CASE("a log with thousands of batches spills all but the newest")
{
    ModelCluster cluster({"/workloads/payments/rate=300/s",
                          "/workloads/payments/config/linger.ms=0", "/run/duration=20s"});
    CHECK(cluster.finish().verdict == kafka::RunResult::Verdict::held);
    auto const& batches = cluster.replica(2)->log().segments().back().batches();
    REQUIRE(batches.size() > 3000);
    CHECK(batches.size() - batches.put_away() <= 1024);
}

}  // namespace odradek::tests::long_logs_test
