// How patterns, hits and reruns combine into causes. The tests supply the failed run's evidence.
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/base/external/input.h"
#include "model/base/external/setup.h"
#include "tests/model/causes/small_run.h"

namespace odradek::tests::attribution_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::small_run;

// It has no effect on these scenarios.
std::string const injected_bug = "/protocol/member-id-required=off";

// A run with one violation, which an incident with the cause `pattern` explains.
Detection failure(std::string const& invariant, std::string const& pattern = "")
{
    check::Violation const violation{.name = invariant};
    Detection detection{{{violation, "orders-0", {violation}}}};
    if (!pattern.empty())
        detection.evidence.incidents.push_back(
            {named_cause(pattern), "", {}, invariant, violation.partition});
    return detection;
}

std::vector<Cause> causes(Scenario const& scenario, Detection const& detection)
{
    auto const found = attribute_violations(
        {std::make_shared<Scenario>(scenario), 1, {}, std::make_shared<Detection>(detection)},
        {detection.violations[0].violation.name}, not_interrupted);
    return found.empty() ? std::vector<Cause>{} : found[0].causes();
}

std::string cause_names(Scenario const& scenario, Detection const& detection)
{
    std::string names;
    for (Cause const& cause : causes(scenario, detection))
        names += (names.empty() ? "" : " ") + cause.name;
    return names;
}

TEST_CASE("a known bug needs a hit, and must be able to break the invariant")
{
    Detection detection = failure("duplicate");
    detection.evidence.hits.add({{"shared-quota-is-owed"}});
    CHECK(cause_names(small_scenario(), detection) == "");
    detection.evidence.hits.add({{"bump-waits-for-earlier"}});
    CHECK(cause_names(small_scenario(), detection) == "bump-waits-for-earlier");
}

TEST_CASE("an injected bug takes the blame from Kafka's design, but shares it with a setting")
{
    Scenario const scenario = small_scenario({injected_bug});
    CHECK(cause_names(scenario, failure("lost-write", "data-lost-on-disk")) ==
          "member-id-required");
    CHECK(cause_names(scenario, failure("lost-write", "acks-1")) == "member-id-required acks-1");
}

TEST_CASE("a recording has only patterns, and mentions the bugs that it cannot rule out")
{
    struct NoInputs : InputRecording {
        std::optional<ExternalInput> read(std::uint64_t&) const override { return {}; }
    };
    Scenario scenario = small_scenario({injected_bug});
    scenario.external =
        std::make_shared<ExternalSetup>(ExternalSetup{.recording = std::make_shared<NoInputs>()});
    CHECK(cause_names(scenario, failure("lost-write")) == "");
    Cause const cause = causes(scenario, failure("lost-write", "data-lost-on-disk")).at(0);
    CHECK(cause.name == "data-lost-on-disk");
    CHECK(cause.evidence.ends_with("member-id-required"));
}

TEST_CASE("a workaround is offered only if the Kafka version has its feature")
{
    Detection const detection = failure("txn-atomic", "late-end-without-epochs");
    CHECK(causes(small_scenario({R"(/run/kafka="3.9")"}), detection).at(0).workaround == "");
    CHECK(causes(small_scenario({R"(/run/kafka="4.0")"}), detection).at(0).workaround != "");
}

TEST_CASE("a fix that turns one kind of missing record into the other cures nothing")
{
    Scenario const scenario = small_scenario(
        {injected_bug, "/run/duration=20s", "/topics/orders/replicationFactor=1",
         R"(/timeline=[{"at": "4s", "do": "power-loss", "target": "brokers", "for": "1s"}])"});
    for (char const* const invariant : {"lost-write", "unseen"})
        CHECK(cause_names(scenario, failure(invariant, "replication-factor-1")) ==
              "replication-factor-1");
}

TEST_CASE("a failure that needs two fixes names both, and no other suspect")
{
    // Either a full disk or the outage of rack "a" makes sends fail.
    Scenario scenario = small_scenario(
        {injected_bug, "/run/duration=9s", "/run/settle=15s",
         R"(/cluster/brokers={"count": 4, "racks": ["a", "a", "b", "c"]})",
         R"(/topics={"orders": {"assignment": {"0": [1, 2]}}, "logs": {"assignment": {"0": [4]}}})",
         R"(/workloads/payments/config={"request.timeout.ms": 1000, "delivery.timeout.ms": 2000})",
         R"(/timeline=[{"at": "4s", "do": "shutdown", "target": "broker:[1-2]", "for": "4s"}])",
         R"(/workloads/logger={"type": "producer", "topic": "logs", "rate": "10/s", "start": "3s",
            "config": {"request.timeout.ms": 1000, "delivery.timeout.ms": 2000}})",
         R"(/expect/metrics=[{"metric": "produce.records.failed", "total": {"max": 0}}])"});
    scenario.storage.brokers[4].capacity_bytes = 4000;
    Detection detection =
        detect_violations({std::make_shared<Scenario>(scenario), 1}, not_interrupted);
    std::erase_if(detection.violations, [](LocatedViolation const& found) {
        return found.cases[0].name != "produce.records.failed";
    });
    detection.violations.at(0).cases[0].name = "unseen";  // Both pitfalls are suspects for it.
    CHECK(cause_names(scenario, detection) == "disk-too-small replicas-share-rack");
}

}  // namespace odradek::tests::attribution_test
