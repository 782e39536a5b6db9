// Rules that differ between Kafka 4.0 and 4.4, each on both sides of its change.
#include <doctest/doctest.h>

#include <string>

#include <fmt/format.h>

#include "tests/support/model_cluster.h"

namespace odradek::tests::version_rules_test {

using namespace kafka;
using namespace kafka::test;

namespace {

// Broker 3 is down when orders-0 moves from [1, 2, 3] to `target`.
bool completes_without_broker_3(std::string const& version, std::string_view target)
{
    ModelCluster cluster(
        {"/run/kafka=" + version, "/run/duration=14s", "/cluster/brokers/count=4",
         "/workloads/payments/rate=2/s",
         fmt::format(R"(/timeline=[{{"at": "6s", "do": "shutdown", "target": "broker:3"}},
            {{"at": "10s", "do": "reassign", "with": {{"version": 1, "partitions": [
              {{"topic": "orders", "partition": 0, "replicas": {}}}]}}}}])",
                     target)});
    cluster.run_until(13.9);
    bool const complete = !cluster.is.image().topic("orders")->partition(0).reassigning();
    RunResult const result = cluster.finish();
    CHECK(violations_of(result).empty());
    CHECK(find_law(result, "reassignment-keeps-copies").exercised == 1);
    return complete;
}

// Whether a member with internal.leave.group.on.close has left its group within its session.
bool leaves_group(std::string const& version, bool key, std::string_view behaviour)
{
    ModelCluster cluster(
        {"/run/kafka=" + version, "/workloads/payments/rate=2/s",
         R"(/cluster/config={"offsets.topic.num.partitions": 1})",
         fmt::format(R"(/workloads/audit={{"type": "consumer-group", "group": "g", {},
            "topics": ["orders"], "start": "5s",
            "config": {{"internal.leave.group.on.close": {}, "max.poll.interval.ms": 5000}}}})",
                     behaviour, key)});
    cluster.listen();
    cluster.run_until(25);
    return cluster.story().find("LeaveGroup") != std::string::npos;
}

}  // namespace

TEST_CASE("since 4.3 a reassignment waits for a retained replica only if it drops a copy")
{
    CHECK_FALSE(completes_without_broker_3("4.2", "[4, 2, 3]"));
    CHECK(completes_without_broker_3("4.3", "[4, 2, 3]"));
    CHECK(completes_without_broker_3("4.4", "[1, 2, 3, 4]"));
    CHECK_FALSE(completes_without_broker_3("4.4", "[4, 3]"));
}

TEST_CASE("internal.leave.group.on.close=false keeps a closing member in its group until 4.1")
{
    constexpr std::string_view closes = R"("stop": "15s")";
    constexpr std::string_view stalls = R"("processing": "30s")";
    CHECK(leaves_group("4.1", true, closes));
    CHECK_FALSE(leaves_group("4.0", false, closes));
    CHECK_FALSE(leaves_group("4.1", false, closes));
    CHECK(leaves_group("4.0", false, stalls));
    CHECK_FALSE(leaves_group("4.1", false, stalls));
    CHECK_THROWS_WITH(leaves_group("4.2", false, closes),
                      doctest::Contains("was removed in Kafka 4.2"));
}

TEST_CASE("since 4.2 the quorum leader does not repeat BeginQuorumEpoch to voters that fetch")
{
    auto const messages = [](std::string const& version) {
        return static_cast<double>(
            ModelCluster({"/run/kafka=" + version, "/workloads={}", "/run/settle=1s",
                          R"(/cluster/controllers={"mode": "kraft", "count": 3})"})
                .finish()
                .messages);
    };
    // A request and a response for two voters in each of 60 seconds.
    CHECK(messages("4.1") - messages("4.2") == doctest::Approx(240).epsilon(0.25));
}

}  // namespace odradek::tests::version_rules_test
