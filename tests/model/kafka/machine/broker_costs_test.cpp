// Work that clients do not see: partial batches in fetch responses, and recompression.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "model/kafka/replica/partition.h"
#include "tests/support/model_cluster.h"

namespace odradek::tests::broker_costs_test {

using namespace kafka;
using namespace kafka::test;

// Kafka 4.4.0 delivered 48 records, and 72 when the limit was just above one batch.
TEST_CASE("the partial batch at the end of a fetch counts for the consumer's quota")
{
    auto const consumed = [](int limit) {
        ModelCluster cluster(
            {"/run/duration=89s", "/run/settle=1s", "/run/maxSettleExtension=0s",
             R"(/cluster/brokers={"count": 1})", R"(/topics/orders={"partitions": 4})",
             R"(/workloads/payments={"type": "producer", "topic": "orders", "rate": "10/s",
                "start": "5s", "stop": "15s", "value": {"size": 900000},
                "key": {"gen": "uniform", "cardinality": 100000}})",
             "/workloads/audit/start=20s",
             fmt::format("/workloads/audit/config/max.partition.fetch.bytes={}", limit),
             R"(/quotas=[{"clientId": "audit", "config": {"consumer_byte_rate": 1000000}}])"},
            1);
        std::uint64_t records = 0;
        for (ClientResult const& client : cluster.finish().clients)
            records += client.records_consumed;
        return records;
    };
    CHECK(consumed(1'048'576) == 48);
    CHECK(consumed(900'200) == 72);
}

TEST_CASE("the partial batch counts for leader and follower replication throttles")
{
    for (std::string const side : {"leader", "follower"}) {
        CAPTURE(side);
        auto const copied = [&](int limit) {
            ModelCluster cluster(
                {R"(/topics/orders={"assignment": {"0": [1]}})", "/workloads/payments/stop=8s",
                 R"(/workloads/payments/value={"size": 100000})",
                 fmt::format(R"(/cluster/config={{"replica.fetch.max.bytes": {}}})", limit),
                 fmt::format(R"(/timeline=[
                    {{"at": "8s", "do": "config",
                      "with": {{"set": {{"{0}.replication.throttled.rate": 400000}}}}}},
                    {{"at": "8s", "do": "config", "with": {{"topic": "orders",
                      "set": {{"{0}.replication.throttled.replicas": "*"}}}}}},
                    {{"at": "10s", "do": "reassign", "with": {{"version": 1, "partitions": [
                      {{"topic": "orders", "partition": 0, "replicas": [1, 2]}}]}}}}])",
                             side)});
            cluster.run_until(40);
            return static_cast<double>(cluster.replica(2)->log().end().value);
        };
        // Each fetch delivers one batch in both runs.
        CHECK(copied(100'200) == doctest::Approx(2 * copied(200'000)).epsilon(0.1));
    }
}

TEST_CASE("request handlers pay for compression while the topic's codec is not the producer's")
{
    // Handler time before, with and after compression.type=gzip.
    auto const busy = [](std::string const& producer_codec, std::string_view level) {
        ModelCluster cluster({"/cluster/brokers/machine={}", "/workloads/payments/rate=10/s",
                              R"(/workloads/payments/value={"size": 100000})",
                              "/workloads/payments/config/compression.type=" + producer_codec,
                              fmt::format(R"(/timeline=[
                {{"at": "8s", "do": "config",
                  "with": {{{0} "set": {{"compression.type": "gzip"}}}}}},
                {{"at": "11s", "do": "config", "with": {{{0} "delete": ["compression.type"]}}}}])",
                                          level)});
        auto const busy_until = [&](int second) {
            cluster.run_until(second);
            return cluster.is.engine()
                .machine(cluster.broker(1))
                ->use(cluster.is.now())
                .threads.at(1)
                .busy.ns;
        };
        std::vector<std::int64_t> phases;
        for (int const start : {6, 9, 12}) {
            std::int64_t const before = busy_until(start);
            phases.push_back(busy_until(start + 2) - before);
        }
        return phases;
    };
    for (auto const& phases : {busy("none", R"("topic": "orders",)"), busy("lz4", "")})
        CHECK(phases[1] > 2 * std::max(phases[0], phases[2]));
    auto const same_codec = busy("gzip", "");
    CHECK(same_codec[1] < same_codec[0] * 3 / 2);
}

}  // namespace odradek::tests::broker_costs_test
