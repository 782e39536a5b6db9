// Tests that the batched delivery of observations to checkers does not change their results.
#include <cstddef>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/support/model_cluster.h"

namespace odradek::tests::docket_test {

using kafka::check::Violation;
using kafka::test::ModelCluster;

// A leader acknowledges unreplicated records, and its successor serves different ones.
std::vector<std::string> data_loss_settings()
{
    return {R"(/timeline=[{"at":"8s","do":"partition","between":["broker:1","broker:[2-3]"],
                           "for":"12s"},
                          {"at":"9s","do":"crash","target":"broker:1","for":"20s"}])",
            R"(/workloads/payments/config={"acks":1,"enable.idempotence":false})",
            "/run/duration=30s", "/run/settle=10s"};
}

std::vector<std::string> texts_of(auto const& violations)
{
    std::vector<std::string> texts;
    texts.reserve(violations.size());
    for (auto const& violation : violations)
        texts.push_back(violation.name + ": " + violation.what);
    return texts;
}

TEST_CASE("a violation is visible right after the event that caused it")
{
    ModelCluster cluster(data_loss_settings());
    while (cluster.is.violations().empty() && cluster.is.step()) {
    }
    REQUIRE_FALSE(cluster.is.over());
    CHECK(cluster.is.violations().front().time == cluster.is.now());
}

TEST_CASE("checker results are the same if queried after each event, at the end, or on a copy")
{
    ModelCluster asked(data_loss_settings());
    while (asked.is.step())
        static_cast<void>(asked.is.violations());
    ModelCluster left_alone(data_loss_settings());
    left_alone.run_until(8.5);
    ModelCluster copy = left_alone;

    kafka::RunResult const expected = asked.finish();
    REQUIRE_FALSE(kafka::test::violations_of(expected).empty());
    for (ModelCluster* const other : {&left_alone, &copy}) {
        kafka::RunResult const result = other->finish();
        CHECK(texts_of(kafka::test::violations_of(result)) ==
              texts_of(kafka::test::violations_of(expected)));
        REQUIRE(result.properties.size() == expected.properties.size());
        for (std::size_t law = 0; law < result.properties.size(); ++law)
            CHECK(result.properties[law].exercised == expected.properties[law].exercised);
    }
}

}  // namespace odradek::tests::docket_test
