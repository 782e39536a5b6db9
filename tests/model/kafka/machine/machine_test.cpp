// Compares the machine model with measurements of real clusters, from send() through replication to
// the acknowledgement.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "tests/support/model_cluster.h"

namespace odradek::tests::machine_test {

using namespace kafka;
using namespace kafka::test;

namespace {

struct Load {
    std::string machine;
    std::string latency{"50us"};  // For every link.
    std::int32_t partitions{1};
    std::int32_t replicas{3};
    std::string rate{"unlimited"};
    std::int32_t records{1'000};
    std::int32_t value_bytes{1'000};
    std::string config;
    std::string reader_starts{"7900ms"};
    std::string metrics{"[]"};  // The expected bounds.
};

// Runs three brokers, a producer and a consumer.
RunResult run(Load const& load)
{
    std::vector<std::string> const set{
        "/run/duration=8s",
        "/run/settle=1s",
        "/run/kafka=4.1",
        "/cluster/brokers/machine=" + load.machine,
        fmt::format(R"(/network={{"default": {{"latency": "{}"}}}})", load.latency),
        fmt::format(R"(/topics/orders={{"partitions": {}, "replicationFactor": {}}})",
                    load.partitions, load.replicas),
        fmt::format(R"(/workloads/audit={{"type": "reader", "topics": ["orders"], "start": "{}",
            "machine": {}}})",
                    load.reader_starts, load.machine),
        fmt::format(R"(/workloads/payments={{"type": "producer", "topic": "orders", "rate": "{}",
            "records": {}, "start": "5s", "value": {{"size": {}}}, "machine": {}, "config": {}}})",
                    load.rate, load.records, load.value_bytes, load.machine, load.config),
        "/expect/metrics=" + load.metrics};
    return ModelCluster(set).finish();
}

ClientResult producer(Load const& load)
{
    std::vector<ClientResult> const all = run(load).clients;
    ClientResult const is =
        *std::find_if(all.begin(), all.end(), [](ClientResult const& one) { return one.producer; });
    REQUIRE(is.records_acknowledged == static_cast<std::uint64_t>(load.records));
    return is;
}

// The mean duration of single-batch requests on a saturated connection.
double request_ms(std::int32_t kib, std::int32_t replicas)
{
    Load load;
    load.replicas = replicas;
    load.records = 1'000 * std::max(kib / 2, 1);  // Enough to make the warm-up negligible.
    // Brokers and producer shared two virtual cores.
    load.machine = R"({"speed": 0.57})";
    load.config = fmt::format(R"({{"acks": "all", "linger.ms": 0, "batch.size": {}}})",
                              kib == 1 ? 1 : kib * 1'024);
    ClientResult const is = producer(load);
    return static_cast<double>(is.sending.us()) / 1e3 / static_cast<double>(is.produce_requests);
}

// LinkedIn's three servers of 2014, as in scenarios/performance/linkedin-2014.json: six cores and
// Gigabit Ethernet (941 Mbit/s over TCP). A 100-byte record took 126 bytes in that message format.
Load linkedin(std::int32_t replicas)
{
    Load load;
    load.machine = R"({"cores": 6, "speed": 0.75, "memory": "32GiB", "network": "941Mbit/s"})";
    load.partitions = 6;
    load.replicas = replicas;
    load.records = 400'000;
    load.value_bytes = 116;
    load.config = R"({"acks": "1", "linger.ms": 0, "batch.size": 8196})";
    return load;
}

double records_a_second(Load const& load)
{
    return 1e6 * load.records / static_cast<double>(producer(load).sending.us());
}

}  // namespace

TEST_CASE("a request takes as long as in a real cluster, within 20 %")
{
    struct Row {
        std::int32_t kib;
        std::int32_t replicas;
        double least;  // Milliseconds.
        double most;
    };
    for (Row const& row : {Row{1, 1, 0.35, 0.35}, Row{16, 1, 0.5, 0.9}, Row{64, 1, 0.5, 1.0},
                           Row{1, 3, 1.55, 1.55}, Row{16, 3, 1.4, 1.4}, Row{64, 3, 1.2, 2.4}}) {
        CAPTURE(row.kib);
        CAPTURE(row.replicas);
        double const took = request_ms(row.kib, row.replicas);
        CHECK(took >= row.least * 0.8);
        CHECK(took <= row.most * 1.2);
    }
}

TEST_CASE("one producer reaches what LinkedIn's did without replicas, within 20 %")
{
    double const alone = records_a_second(linkedin(1));
    CHECK(alone >= 821'557 * 0.8);
    CHECK(alone <= 821'557 * 1.2);
}

TEST_CASE("a record is with its consumer after 2 ms, as at LinkedIn, within 20 %")
{
    Load load = linkedin(3);
    load.partitions = 1;
    load.rate = "200/s";
    load.records = 400;
    load.reader_starts = "4s";
    load.metrics = R"([{"metric": "consume.latency", "p50": {"min": "1600us", "max": "2400us"}}])";
    RunResult const result = run(load);
    for (Finding const& one : expectations_of(result))
        if (one.source == Finding::Source::bound) {
            CAPTURE(one.what);
            CHECK(one.is_met());
        }
}

TEST_CASE("a broker that would need more open files than nofile loses its log directory, and halts")
{
    auto const halts = [](std::string const& nofile) {
        return ModelCluster(
                   {"/run/duration=20s", "/run/settle=1s", "/workloads={}",
                    R"(/topics/orders={"partitions": 200, "replicationFactor": 1})",
                    R"(/cluster/brokers={"count": 1, "machine": {"nofile": )" + nofile + "}}"})
            .finish()
            .process_halts;
    };
    CHECK(halts("260") == 1);
    CHECK(halts("1024") == 0);
}

TEST_CASE("a producer on the brokers' laptop shares its cores with them")
{
    Load load;
    load.replicas = 1;
    load.partitions = 6;
    load.records = 100'000;
    load.config = "{}";
    load.machine = R"({"cores": 2})";
    double const beside = records_a_second(load);
    load.machine = R"({"cores": 2, "host": "laptop"})";
    double const together = records_a_second(load);
    CHECK(together < beside * 0.8);
    CHECK(together > beside * 0.2);
}

TEST_CASE("gzip compression limits a producer's throughput")
{
    Load load = linkedin(1);
    load.rate = "5000000/s";
    load.records = 100'000;
    load.config = R"({"acks": "1", "linger.ms": 0, "compression.type": "gzip"})";
    double const rate = records_a_second(load);
    CHECK(rate < 500'000);
    CHECK(rate > 150'000);
}

}  // namespace odradek::tests::machine_test
