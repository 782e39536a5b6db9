// Tests the producer's look-ahead, which wakes it only for records that change its state. Without
// fast-forwarding every record has an event, so a comparison reveals a missed wake-up.
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "model/check/outcome_digest.h"
#include "sim/random/words.h"
#include "tests/support/model_cluster.h"

namespace odradek::tests::record_events_test {

using kafka::check::OutcomeDigest;
using kafka::test::ModelCluster;
using Settings = std::vector<std::string>;

constexpr std::string_view six_partitions = R"(/topics/orders={"partitions":6,
                                                               "replicationFactor":3})";

// Settings without a leading slash are relative to the producer's workload.
Settings with(Settings const& settings)
{
    Settings all{"/run/duration=20s", "/run/settle=5s"};
    for (std::string const& one : settings)
        all.push_back(one.starts_with('/') ? one : "/workloads/payments/" + one);
    return all;
}

struct Outcome {
    OutcomeDigest digest;
    std::uint64_t events{0};
};

Outcome outcome_of(Settings const& settings, bool fast_forwards, std::uint64_t seed = 7)
{
    Outcome outcome;
    ModelCluster cluster(with(settings), seed);
    cluster.is.allow_reckoning(fast_forwards);
    cluster.is.allow_parking(false);
    cluster.is.listen_to_facts([&](kafka::check::Fact const& fact) { outcome.digest.see(fact); });
    outcome.events = cluster.finish().events;
    return outcome;
}

bool fast_forward_is_exact(Settings const& settings, std::uint64_t seed = 7)
{
    return outcome_of(settings, true, seed).digest == outcome_of(settings, false, seed).digest;
}

TEST_CASE("without fast-forwarding, even a record that only joins a batch has an event")
{
    Settings const lingering{"records=1000", "config/batch.size=1000000", "config/linger.ms=9000"};
    Outcome const fast = outcome_of(lingering, true);
    Outcome const stepwise = outcome_of(lingering, false);
    CHECK(stepwise.events > fast.events + 990);
    CHECK(stepwise.digest == fast.digest);
}

TEST_CASE("simultaneous producers keep their order with and without fast-forwarding")
{
    CHECK(fast_forward_is_exact({"count=4", "records=500", "config/linger.ms=25",
                                 R"(/network={"default":{"latency":"100us"}})"}));
}

TEST_CASE("a record that cannot be sent fails at its delivery timeout, though nothing else happens")
{
    // The producer is isolated at 6.5 s, so the next record waits for a connection or a response.
    Settings const cut_off{
        "rate=1/s", "config/request.timeout.ms=1000", "config/delivery.timeout.ms=2000",
        R"(/timeline=[{"at":"6500ms","do":"isolate","target":"clients","for":"12s"}])"};
    CHECK(fast_forward_is_exact(cut_off));
    Settings seldom = cut_off;
    seldom.front() = "rate=12/m";  // At 5 s, 10 s and 15 s.
    ModelCluster cluster(with(seldom));
    cluster.run_until(16.999);
    CHECK(cluster.producer().failures() == 1);
    cluster.run_until(17.001);
    CHECK(cluster.producer().failures() == 2);
}

TEST_CASE("a transaction ends with its last record, though nothing of it can be sent yet")
{
    CHECK(fast_forward_is_exact({"rate=unlimited", "records=600", R"(transactions={"records":200})",
                                 "config/transactional.id=t", "config/batch.size=300"}));
}

TEST_CASE("a batch is sent when it is full, also where a step of the clock has made records larger")
{
    CHECK(fast_forward_is_exact({"rate=3000/s", "value/size=30", "records=3000",
                                 "config/linger.ms=700",
                                 R"(/timeline=[{"at":"5500ms","do":"clock","target":"clients",
                                         "with":{"skew":"1m"},"for":"1s"}])"}));
}

TEST_CASE("a broker's partitioner availability timeout starts with its first waiting batch")
{
    CHECK(fast_forward_is_exact(
        {std::string(six_partitions), "rate=20/s", "value/size=1500", "config/batch.size=0",
         "config/partitioner.availability.timeout.ms=100",
         R"(/timeline=[{"at":"6s","do":"isolate","target":"broker:1","for":"12s"}])"}));
}

TEST_CASE("send() throws at once for an oversized record, even if no broker is reachable")
{
    CHECK(fast_forward_is_exact(
        {R"(value/size={"dist":"uniform","min":10,"max":1500})", "config/max.request.size=1000",
         "config/batch.size=2000", "config/request.timeout.ms=1000",
         R"(/timeline=[{"at":"6s","do":"isolate","target":"clients","for":"12s"}])"}));
}

TEST_CASE("a rate that is set while its producer is paused counts from the end of the pause")
{
    ModelCluster cluster(with({"rate=1/m", "records=100", R"(/timeline=[
        {"at":"6s","do":"pause","target":"clients","for":"1s"},
        {"at":"6500ms","do":"set-workload","with":{"workload":"payments","rate":"100/s"}}])"}));
    cluster.run_until(8.9);
    CHECK(cluster.producer().statistics().records_acknowledged == 100);
}

// Draws random producer settings and two faults.
Settings drawn_producer(sim::Words& words)
{
    Settings settings{std::string(six_partitions), "records=1000", "config/request.timeout.ms=1000",
                      "config/delivery.timeout.ms=3000"};
    auto const one_of = [&](std::initializer_list<std::string_view> ways) {
        return *(ways.begin() + words.below(ways.size()));
    };
    auto const draw = [&](std::string_view field, std::initializer_list<std::string_view> values) {
        if (std::string_view const value = one_of(values); !value.empty())
            settings.push_back(fmt::format("{}={}", field, value));
    };
    draw("rate", {"1/s", "20/s", "300/s", "3000/s"});
    draw("arrival", {"", "", "poisson", "bursty"});
    draw("count", {"", "", "3"});
    draw("machine", {"", "", "", "{}"});
    draw("key", {"", R"({"gen":"uniform","cardinality":20})"});
    draw("value/size", {"30", "1500", R"({"dist":"uniform","min":10,"max":3000})"});
    draw("config/linger.ms", {"0", "5", "700"});
    draw("config/batch.size", {"", "0", "2000", "100000"});
    draw("config/buffer.memory", {"", "", "110000"});
    draw("config/max.block.ms", {"", "50"});
    draw("config/max.request.size", {"", "", "", "2000"});
    draw("config/compression.type", {"", "", "lz4"});
    draw("config/partitioner.availability.timeout.ms", {"", "", "100"});
    if (words.below(4) == 0) {
        draw("transactions/records", {"5", "200"});
        settings.emplace_back("config/transactional.id=t");
    }
    auto const step = [&](std::uint64_t from_ms) {
        std::uint64_t const at_ms = from_ms + words.below(3000);
        std::string_view const length = one_of({"300ms", "3s", "12s"});
        return fmt::format(
            R"({{"at":"{}ms","for":"{}",{}}})", at_ms, length,
            one_of({R"("do":"crash","target":"broker:2")", R"("do":"isolate","target":"broker:1")",
                    R"("do":"isolate","target":"clients")", R"("do":"pause","target":"clients")",
                    R"("do":"kill-client","target":"clients")",
                    R"("do":"clock","target":"clients","with":{"skew":"1m"})"}));
    };
    std::string const first = step(4000);
    settings.push_back(fmt::format("/timeline=[{},{}]", first, step(7000)));
    return settings;
}

TEST_CASE("fast-forwarding keeps the outcome for random producer settings and faults")
{
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        sim::Words words(seed);
        Settings const settings = drawn_producer(words);
        CAPTURE(seed);
        CAPTURE(sim::print(settings));
        CHECK(fast_forward_is_exact(settings, seed));
    }
}

}  // namespace odradek::tests::record_events_test
