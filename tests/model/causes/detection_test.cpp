// The failures and hits that the replay of a run collects.
#include <memory>
#include <string>

#include <doctest/doctest.h>

#include "model/base/observations/quorum.h"
#include "tests/model/causes/small_run.h"

namespace odradek::tests::detection_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::small_run;

TEST_CASE("an unreached final state has a case for each partition or group that misses it")
{
    Cluster cluster(std::make_shared<Scenario>(small_scenario()), 1);
    IncidentWatch watch(cluster);
    TopicPartition const second{TopicId{1}, 1};
    RunResult result;
    result.partitions = {{"orders-0", {{TopicId{1}, 0}}}, {"orders-1", {second}}};
    result.findings = {Finding::expectation(Finding::Source::final_state, "isr-full", true, ""),
                       Finding::expectation(Finding::Source::final_state, "lag-zero", false, "")};
    result.findings.back().shortfalls = {{"orders-1", ""}, {"", "billing"}};
    record_hit("here", {second});
    record_hit("elsewhere", {TopicPartition{TopicId{1}, 0}});
    record_hit("provisional", {.partition = second, .is_provisional = true});

    Detection const detection = watch.finish(result);
    REQUIRE(detection.violations.size() == 1);
    auto const& cases = detection.violations[0].cases;
    REQUIRE(cases.size() == 2);
    CHECK(cases[1].subject.group == "billing");
    CHECK(detection.evidence.hits.find("here", cases[0]) != nullptr);
    CHECK(detection.evidence.hits.find("elsewhere", cases[0]) == nullptr);
    CHECK(detection.evidence.hits.find("provisional", cases[0]) == nullptr);
}

TEST_CASE("a deposed quorum leader is blamed on the missing pre-vote only before Kafka 4.0")
{
    for (std::string const version : {"3.9", "4.0"}) {
        Cluster cluster(
            std::make_shared<Scenario>(small_scenario({"/run/kafka=\"" + version + '"'})), 1);
        IncidentWatch watch(cluster);
        watch.see({{}, 0, nullptr, QuorumLeaderDeposed{}});
        check::Violation const deposed{.name = "healthy-leader-not-deposed"};
        Detection const detection = watch.finish({});
        CHECK(detection.explain({deposed, {}, {deposed}}).at(0).has_pattern() ==
              (version == "3.9"));
    }
}

}  // namespace odradek::tests::detection_test
