// Waits that end without their response: timeouts that are constants in Kafka, and deleted topics.
#include <doctest/doctest.h>

#include <string>

#include <fmt/format.h>

#include "tests/support/model_cluster.h"

namespace odradek::tests::bounded_waits_test {

using namespace kafka;
using namespace kafka::test;

TEST_CASE("a controlled shutdown waits five minutes for a controller")
{
    ModelCluster cluster({"/run/duration=400s", "/workloads={}", R"(/timeline=[
        {"at": "10s", "do": "isolate", "target": "controllers"},
        {"at": "20s", "do": "shutdown", "target": "broker:1"}])"});
    cluster.run_until(319.9);
    CHECK(cluster.running(1));
    cluster.run_until(321);
    CHECK_FALSE(cluster.running(1));
}

TEST_CASE("a broker that cannot report a failed log directory shuts down like any other")
{
    for (bool const controlled : {true, false}) {
        CAPTURE(controlled);
        ModelCluster cluster({"/run/duration=400s", "/workloads/payments/rate=2/s",
                              "/workloads/payments/stop=25s",
                              R"(/topics/orders={"assignment": {"0": [1], "1": [1]}})",
                              R"(/workloads/payments/key={"gen": "uniform", "cardinality": 100})",
                              fmt::format(R"(/cluster/config={{"log.dirs": "d0,d1",
                "controlled.shutdown.enable": {}}})",
                                          controlled),
                              R"(/timeline=[
            {"at": "10s", "do": "isolate", "target": "controllers"},
            {"at": "20s", "do": "disk-fail", "target": "directory:1/1"}])"});
        int const stops_at = 20 + 30 + (controlled ? 300 : 0);
        cluster.run_until(stops_at - 1);
        CHECK(cluster.running(1));
        cluster.run_until(stops_at + 6);
        CHECK_FALSE(cluster.running(1));
    }
}

TEST_CASE("a broker drops an automatic topic creation after one minute without a controller")
{
    for (int const outage : {30, 70}) {
        ModelCluster cluster({"/run/duration=100s", R"(/workloads={"billing": {
            "type": "consumer-group", "group": "g", "topics": ["orders"], "start": "8s"}})",
                              R"(/cluster/config={"offsets.topic.num.partitions": 1})",
                              fmt::format(R"(/timeline=[
                {{"at": "6s", "do": "crash", "target": "controllers", "for": "{}s"}},
                {{"at": "10s", "do": "kill-client", "target": "client:billing[0]", "for": "90s"}}])",
                                          outage)});
        cluster.run_until(outage + 20);
        CHECK(cluster.is.image().topic("__consumer_offsets").has_value() == (outage < 60));
    }
}

TEST_CASE("a transaction completes when its topic is deleted while a marker waits for a leader")
{
    ModelCluster cluster(
        {"/cluster/brokers/count=4", R"(/topics/orders={"assignment": {"0": [4]}})",
         R"(/workloads={"p": {"type": "producer", "topic": "orders", "rate": "10/s",
            "start": "5s", "stop": "15s", "transactions": {"records": 1000},
            "config": {"transactional.id": "p", "transaction.timeout.ms": 15000}}})",
         "/run/settle=60s", "/cluster/config/auto.create.topics.enable=false",
         R"(/timeline=[{"at": "10s", "do": "crash", "target": "broker:4", "for": "40s"},
            {"at": "45s", "do": "delete-topic", "with": {"topic": "orders"}}])"},
        1);
    cluster.run_until(44);
    cluster.listen();
    CHECK(violations_of(cluster.finish()).empty());
    CHECK(cluster.story().find("CompleteAbort") != std::string::npos);
}

TEST_CASE("a consumer closes while poll() waits for a coordinator")
{
    ModelCluster cluster(
        {"/run/duration=50s", "/run/maxEvents=50000", R"(/workloads={"g": {
        "type": "consumer-group", "group": "g", "topics": ["orders"], "start": "5s",
        "stop": "14s", "commit": "auto"}})",
         R"(/cluster/config={"offsets.topic.num.partitions": 1})",
         R"(/timeline=[{"at": "12s", "do": "crash", "target": "brokers", "for": "35s"}])"});
    cluster.run_until(43);  // The last commit is retried for 30 s.
    CHECK_FALSE(cluster.reader("g[0]").finished());
    cluster.run_until(45);
    CHECK(cluster.reader("g[0]").finished());
    CHECK(cluster.finish().inconclusive_because.empty());
}

// 180 records arrive three times as fast as the consumer's worker thread processes them.
static RunResult run_slow_worker(std::string const& commit, std::string const& timeline)
{
    return ModelCluster({"/run/duration=40s", "/run/maxEvents=50000",
                         R"(/cluster/brokers={"count": 1})",
                         R"(/topics/orders={"assignment": {"0": [1]}})",
                         R"(/cluster/config={"offsets.topic.num.partitions": 1,
            "offsets.topic.replication.factor": 1, "group.initial.rebalance.delay.ms": 0})",
                         R"(/workloads={
            "p": {"type": "producer", "topic": "orders", "rate": "20/s", "start": "3s",
                "stop": "12s"},
            "g": {"type": "consumer-group", "group": "g", "topics": ["orders"], "start": "3s",
                "work": "handed-over", "processingPerRecord": "150ms",
                "config": {"auto.offset.reset": "earliest", "auto.commit.interval.ms": 1000,
                    "session.timeout.ms": 6000}}})",
                         "/workloads/g/commit=" + commit, "/timeline=" + timeline},
                        1)
        .finish();
}

TEST_CASE("a worker thread finishes a record while commitSync() waits")
{
    RunResult const result = run_slow_worker(
        "sync", R"([{"at": "14s", "do": "pause", "target": "broker:1", "for": "2s"}])");
    CHECK(result.inconclusive_because.empty());
    CHECK(result.consumer(result.groups.at(0).name).consumption.committed_once == 180);
}

}  // namespace odradek::tests::bounded_waits_test
