// Tests client quotas in a whole cluster: which clients are throttled, and by how much.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "model/base/observations/clients.h"
#include "tests/support/model_cluster.h"

namespace odradek::tests::quotas_test {

using namespace kafka;
using namespace kafka::test;

namespace {

// Sends as much as it can, in values of 10,000 bytes, from 5 s to 45 s.
std::string greedy(std::string const& more = "")
{
    return R"({"type": "producer", "topic": "orders", "rate": "400/s", "start": "5s", "stop": "45s",
        "value": {"size": 10000})" +
           more + "}";
}

std::vector<std::string> with_greedy(std::vector<std::string> set)
{
    set.insert(set.begin(), {"/run/duration=60s", "/workloads/greedy=" + greedy()});
    return set;
}

ClientResult client(RunResult const& result, std::string const& name)
{
    return *std::find_if(result.clients.begin(), result.clients.end(),
                         [&](ClientResult const& one) { return one.name == name; });
}

// The acknowledged value bytes, from 5 s until the producer's buffer has drained.
std::uint64_t sent(RunResult const& result, std::string const& name)
{
    ClientResult const is = client(result, name);
    CHECK(is.records_unsettled == 0);
    return is.records_acknowledged * 10'000;
}

bool holds(RunResult const& result)
{
    for (Finding const& violation : violations_of(result))
        MESSAGE(violation.what);
    return violations_of(result).empty();
}

constexpr std::uint64_t megabyte = 1'000'000;

}  // namespace

TEST_CASE("a producer is held to its quota, and its neighbour does not notice")
{
    RunResult const free = ModelCluster(with_greedy({})).finish();
    CHECK(sent(free, "greedy[0]") == 160 * megabyte);
    CHECK(client(free, "greedy[0]").throttled == sim::Duration{});

    RunResult const held = ModelCluster(with_greedy({R"(/quotas=[{"clientId": "greedy",
        "config": {"producer_byte_rate": 1000000}}])"}))
                               .finish();
    CHECK(holds(held));
    CHECK(find_law(held, "client-quota-held").exercised > 100);
    // The initial burst, and then 1 MB/s until 70 s at most.
    CHECK(sent(held, "greedy[0]") > 50 * megabyte);
    CHECK(sent(held, "greedy[0]") < 75 * megabyte);
    CHECK(client(held, "greedy[0]").throttled > sim::Duration{10'000'000'000});
    CHECK(client(held, "greedy[0]").quota == "producer_byte_rate of client-id greedy");
    CHECK(client(held, "payments[0]").throttled == sim::Duration{});
    CHECK(client(held, "payments[0]").records_acknowledged ==
          client(free, "payments[0]").records_acknowledged);
}

// Kafka 4.1.2 accepted 1,029 such records within 5 s, and 2,181 within 20 s: a burst, a pause, and
// another burst once the first had left the quota windows.
TEST_CASE("a quota lets through what a real broker was measured to let through")
{
    ModelCluster cluster({"/run/kafka=4.1", "/run/duration=40s",
                          R"(/topics/orders={"partitions": 1, "replicationFactor": 1})",
                          "/workloads/greedy=" + greedy(R"(, "config": {"linger.ms": 0})"),
                          R"(/quotas=[{"clientId": "greedy",
                              "config": {"producer_byte_rate": 1000000}}])"});
    auto const taken_by = [&](double seconds) {
        cluster.run_until(seconds);
        return static_cast<double>(cluster.producer("greedy[0]").statistics().records_acknowledged);
    };
    CHECK(taken_by(10) == doctest::Approx(1029).epsilon(0.1));
    CHECK(taken_by(25) == doctest::Approx(2181).epsilon(0.1));
}

// Within two minutes, Kafka 4.1.2 accepted 6,184 records from one producer, and 7,327 from eight.
TEST_CASE("producers that share a quota exceed it by as much as on a real broker")
{
    auto const taken_from = [](int producers) {
        ModelCluster cluster(
            {"/run/kafka=4.1", "/run/duration=130s",
             R"(/topics/logs={"partitions": 1, "replicationFactor": 1})",
             fmt::format(R"(/workloads/shipper={{"type": "producer", "topic": "logs", "count": {},
                 "rate": "200/s", "start": "5s", "value": {{"size": 1000}},
                 "config": {{"buffer.memory": 131072}}}})",
                         producers),
             R"(/quotas=[{"clientId": "shipper", "config": {"producer_byte_rate": 50000}}])"});
        cluster.run_until(125);
        std::uint64_t taken = 0;
        for (int i = 0; i < producers; ++i)
            taken +=
                cluster.producer(fmt::format("shipper[{}]", i)).statistics().records_acknowledged;
        return static_cast<double>(taken);
    };
    CHECK(taken_from(1) == doctest::Approx(6184).epsilon(0.05));
    CHECK(taken_from(8) == doctest::Approx(7327).epsilon(0.05));
}

TEST_CASE("clients with the same client.id share its quota, those with a default have one each")
{
    std::string const two = "/workloads/greedy=" + greedy(R"(, "count": 2)");
    auto const run = [&](std::string const& who) {
        return ModelCluster({"/run/duration=60s", two,
                             "/workloads/other=" + greedy(R"(, "config": {"client.id": "other"})"),
                             fmt::format(R"(/quotas=[{{"clientId": "{}",
            "config": {{"producer_byte_rate": 1000000}}}}])",
                                         who)})
            .finish();
    };
    RunResult const own = run("greedy");
    CHECK(holds(own));
    CHECK(sent(own, "greedy[0]") + sent(own, "greedy[1]") < 95 * megabyte);
    CHECK(sent(own, "other[0]") == 160 * megabyte);
    RunResult const by_default = run("<default>");
    CHECK(holds(by_default));
    CHECK(sent(by_default, "greedy[0]") + sent(by_default, "greedy[1]") < 95 * megabyte);
    CHECK(sent(by_default, "other[0]") > 50 * megabyte);
    CHECK(sent(by_default, "other[0]") < 75 * megabyte);
}

TEST_CASE("the quota with the highest precedence applies")
{
    // The quota with precedence allows 1 MB/s, and the others a tenth of that.
    for (std::string const quotas :
         {R"([{"user": "alice", "clientId": "greedy", "config": {"producer_byte_rate": 1000000}},
              {"user": "alice", "config": {"producer_byte_rate": 100000}},
              {"clientId": "greedy", "config": {"producer_byte_rate": 100000}}])",
          R"([{"user": "<default>", "config": {"producer_byte_rate": 1000000}},
              {"clientId": "greedy", "config": {"producer_byte_rate": 100000}}])",
          R"([{"user": "<default>", "config": {"consumer_byte_rate": 100000}},
              {"clientId": "greedy", "config": {"producer_byte_rate": 1000000}}])"}) {
        CAPTURE(quotas);
        RunResult const result =
            ModelCluster({"/run/duration=60s",
                          "/workloads/greedy=" + greedy(R"(, "user": "alice")"),
                          "/quotas=" + quotas})
                .finish();
        CHECK(holds(result));
        CHECK(sent(result, "greedy[0]") > 50 * megabyte);
        CHECK(sent(result, "greedy[0]") < 75 * megabyte);
    }
}

TEST_CASE("a dynamic quota applies from its creation until its deletion")
{
    ModelCluster cluster(with_greedy({R"(/timeline=[
        {"at": "20s", "do": "config",
         "with": {"clientId": "greedy", "set": {"producer_byte_rate": 100000}}},
        {"at": "35s", "do": "config",
         "with": {"clientId": "greedy", "delete": ["producer_byte_rate"]}}])"}));
    auto const sent_by = [&](double seconds) {
        cluster.run_until(seconds);
        return cluster.producer("greedy[0]").statistics().records_acknowledged * 10'000;
    };
    std::uint64_t const before = sent_by(20);
    CHECK(before > 55 * megabyte);
    std::uint64_t const limited = sent_by(35) - before;
    CHECK(limited < 5 * megabyte);
    CHECK(sent_by(60) - limited - before > 30 * megabyte);
    CHECK(holds(cluster.finish()));
}

TEST_CASE("a consumer is given no more than its quota, and all of it in the end")
{
    std::vector<std::string> const set = with_greedy(
        {R"(/workloads/audit={"type": "reader", "topics": ["orders"], "from": "beginning"})",
         R"(/quotas=[{"clientId": "audit", "config": {"consumer_byte_rate": 500000}}])",
         "/workloads/greedy/rate=150/s", "/workloads/greedy/stop=25s", "/run/duration=40s"});
    ModelCluster cluster(set);
    cluster.run_until(20);
    std::uint64_t const early = cluster.reader().statistics().records;
    CHECK(early > 1'000);
    CHECK(early < 3'000);  // Out of 3,750: a burst of 5 MB, then 0.5 MB/s.
    RunResult const result = cluster.finish();
    CHECK(holds(result));
    CHECK(client(result, "audit[0]").quota == "consumer_byte_rate of client-id audit");
    CHECK(client(result, "audit[0]").records_consumed ==
          client(result, "greedy[0]").records_acknowledged +
              client(result, "payments[0]").records_acknowledged);
}

// Closing a connection discards its remaining throttle time.
TEST_CASE("a client that keeps reconnecting exceeds its quota, which the checker reports")
{
    RunResult const result =
        ModelCluster(
            with_greedy({R"(/workloads/greedy/config={"batch.size": 500000, "linger.ms": 100})",
                         R"(/quotas=[{"clientId": "greedy",
                             "config": {"producer_byte_rate": 10000}}])",
                         R"(/timeline=[{"every": "1s", "do": "kill-client",
                             "target": "client:greedy[0]", "for": "100ms"}])"}))
            .finish();
    CHECK(find_violation(result, "client-quota-held") != nullptr);
}

TEST_CASE("with ZooKeeper brokers hold clients to their quotas, too")
{
    RunResult const result =
        ModelCluster(with_greedy({"/run/kafka=3.9", R"(/cluster/controllers={"mode": "zookeeper"})",
                                  R"(/quotas=[{"user": "ANONYMOUS", "clientId": "greedy",
            "config": {"producer_byte_rate": 1000000}}])"}))
            .finish();
    CHECK(holds(result));
    CHECK(sent(result, "greedy[0]") < 75 * megabyte);
    CHECK(client(result, "greedy[0]").quota ==
          "producer_byte_rate of user ANONYMOUS client-id greedy");
}

TEST_CASE("request_percentage throttles a client if the broker has a machine model")
{
    auto const run = [](std::string const& quotas) {
        return ModelCluster({"/run/duration=30s", "/cluster/brokers/machine={}",
                             R"(/workloads/greedy={"type": "producer", "topic": "orders",
            "rate": "500/s", "start": "5s", "stop": "25s", "key": {"gen": "none"},
            "config": {"linger.ms": 0, "batch.size": 1}})",
                             "/quotas=" + quotas})
            .finish();
    };
    RunResult const free = run("[]");
    RunResult const held = run(R"([{"clientId": "greedy", "config": {"request_percentage": 5}}])");
    CHECK(client(held, "greedy[0]").quota == "request_percentage of client-id greedy");
    CHECK(client(free, "greedy[0]").latency_avg_us < 20'000);
    CHECK(client(held, "greedy[0]").latency_avg_us > 1'000'000);
    CHECK(client(held, "payments[0]").latency_avg_us < 20'000);
}

// On Kafka 4.4.0 the slowest record took 56 ms in the first row and 25 s in the second.
TEST_CASE("a new quota counts earlier traffic only if that was metered under the same entity")
{
    struct Row {
        std::string version;  // 3.9 runs with ZooKeeper.
        std::string other;
        std::string other_key;
        bool other_deleted;
        std::string entity;
        bool throttled;
    };
    std::string const other_id = R"("clientId": "other")";
    std::string const other_user = R"("user": "other")";
    std::string const id = R"("clientId": "p")";
    std::string const user = R"("user": "ANONYMOUS")";
    std::string const produce = "producer_byte_rate";
    for (Row const& row : std::vector<Row>{
             {"4.4", other_id, "consumer_byte_rate", false, id, false},
             {"4.4", other_user, produce, false, user, true},
             {"4.4", other_user, produce, false, id, false},
             {"4.4", other_id, produce, false, id, true},
             {"4.4", other_user + "," + other_id, produce, false, user + "," + id, true},
             {"3.9", other_id, "consumer_byte_rate", false, id, true},
             {"4.1", other_id, produce, true, id, true},
             {"4.2", other_id, produce, true, id, false},
         }) {
        INFO(row.version, " ", row.other, " ", row.other_key, " ", row.entity);
        std::string const deletion =
            fmt::format(R"({{"at": "5s", "do": "config", "with": {{{}, "delete": ["{}"]}}}},)",
                        row.other, row.other_key);
        ModelCluster cluster({"/run/kafka=" + row.version, "/run/duration=13s", "/run/settle=1s",
                              fmt::format(R"(/cluster/controllers={{"mode": "{}"}})",
                                          row.version == "3.9" ? "zookeeper" : "kraft"),
                              R"(/workloads={
                "bulk": {"type": "producer", "topic": "orders", "rate": "5/s", "start": "7s",
                    "stop": "9s", "value": {"size": 500000}, "config": {"client.id": "p"}},
                "p": {"type": "producer", "topic": "orders", "rate": "5/s", "start": "12s"}})",
                              fmt::format(R"(/quotas=[{{{}, "config": {{"{}": 1000000}}}}])",
                                          row.other, row.other_key),
                              fmt::format(R"(/timeline=[{} {{"at": "10s", "do": "config",
                "with": {{{}, "set": {{"producer_byte_rate": 100000}}}}}}])",
                                          row.other_deleted ? deletion : "", row.entity)});
        CHECK((client(cluster.finish(), "p[0]").throttled > sim::Duration{}) == row.throttled);
    }
}

}  // namespace odradek::tests::quotas_test
