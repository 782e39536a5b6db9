// Tests that the outcome digest is the same with and without fast-forwarding.
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/check/outcome_digest.h"
#include "model/kafka/replica/partition.h"
#include "tests/support/model_cluster.h"

namespace odradek::tests::reckoning_test {

using kafka::check::OutcomeDigest;
using kafka::test::ModelCluster;

struct Outcome {
    OutcomeDigest digest;
    kafka::LatencyHistogram latencies;
    std::uint64_t events{0};
};

Outcome outcome_of(std::vector<std::string> const& set, bool fast_forwards, std::uint64_t seed = 7)
{
    Outcome outcome;
    ModelCluster cluster(set, seed);
    cluster.is.allow_reckoning(fast_forwards);
    cluster.is.listen_to_facts([&](kafka::check::Fact const& fact) { outcome.digest.see(fact); });
    outcome.events = cluster.finish().events;
    outcome.latencies = cluster.producer().statistics().latency;
    return outcome;
}

TEST_CASE("under chaos, fast-forwarding idle fetches gives the same outcome in fewer events")
{
    std::vector<std::string> const set{"/workloads/payments/rate=20/m", "/run/duration=40s",
                                       R"(/chaos={"profile":"moderate","until":"35s"})"};
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        CAPTURE(seed);
        Outcome const fast = outcome_of(set, true, seed);
        Outcome const stepwise = outcome_of(set, false, seed);
        CHECK(fast.digest == stepwise.digest);
        CHECK(fast.events < stepwise.events);
    }
}

TEST_CASE("fast-forwarding is exact for a follower that is paused past its socket timeout")
{
    for (int at_ms = 20'000; at_ms <= 22'500; at_ms += 500) {
        CAPTURE(at_ms);
        std::vector<std::string> const set{
            "/workloads/payments/rate=30/m", "/run/duration=45s", "/run/settle=5s",
            R"(/cluster/config={"replica.socket.timeout.ms":3000})",
            R"(/timeline=[{"do":"pause","target":"broker:2","for":"15s","at":")" +
                std::to_string(at_ms) + R"(ms"}])"};
        CHECK(outcome_of(set, true).digest == outcome_of(set, false).digest);
    }
}

// The next transaction meets CONCURRENT_TRANSACTIONS, which the leader retries after 20 ms.
TEST_CASE("a quiet coordinator replicates the end of a transaction only after its next request")
{
    std::vector<std::string> const quiet{"/run/kafka=\"4.4\"", "/workloads/payments/rate=10/s",
                                         "/workloads/audit/start=59s",
                                         "/workloads/payments/config/transactional.id=payments",
                                         R"(/workloads/payments/transactions={"records":1})"};
    Outcome const parked = outcome_of(quiet, true);
    CHECK(parked.digest == outcome_of(quiet, false).digest);
    CHECK(parked.latencies.percentile_us({1, 2}) >= 20'000);

    std::vector<std::string> busy = quiet;
    busy.emplace_back(R"(/topics/clicks={"partitions":3})");
    busy.emplace_back(R"(/workloads/web={"type":"producer","topic":"clicks","rate":"200/s",
                                         "key":{"gen":"sequence","cardinality":30}})");
    CHECK(outcome_of(busy, true).latencies.percentile_us({1, 2}) < 20'000);
}

TEST_CASE("runs of equal records make the same batches and latencies as single records")
{
    std::string const of = "/workloads/payments/";
    for (std::vector<std::string> set : std::vector<std::vector<std::string>>{
             {of + "rate=10000/s", of + "value/size=1024"},
             // Deltas of offsets and of times grow by a byte, and so does a record's length.
             {of + "rate=50000/s", of + "value/size=56", of + "config/batch.size=1000000",
              of + "config/linger.ms=300"},
             {of + "rate=200/s", of + "config/batch.size=1000000", of + "config/linger.ms=9000"},
             {of + "rate=10000/s", of + "config/buffer.memory=50000",
              R"(/timeline=[{"at":"6s","do":"pause","target":"broker:1","for":"1s"}])"},
             {of + "rate=10000/s",
              R"(/timeline=[{"at":"6s","do":"clock","target":"clients","with":{"skew":"-1s"}}])"},
             {of + "rate=unlimited"},
         }) {
        CAPTURE(sim::print(set));
        set.insert(set.end(), {of + "records=20000", "/run/duration=20s", "/run/settle=10s"});
        Outcome const in_runs = outcome_of(set, true);
        Outcome const singly = outcome_of(set, false);
        REQUIRE(in_runs.latencies.count() > 2000);
        CHECK(in_runs.digest == singly.digest);
        CHECK(in_runs.latencies == singly.latencies);
    }
}

TEST_CASE("caching a consumer's fetch targets does not change the outcome")
{
    std::string const of = "/workloads/audit/";
    for (std::vector<std::string> set : std::vector<std::vector<std::string>>{
             {},
             // Records wait for a poll, and their partitions leave the session meanwhile.
             {R"(/run/kafka="3.9")", of + "processing=40ms", of + "config/max.poll.records=2"},
             // The consumer is redirected to a follower, for two seconds each time.
             {of + "rack=b", of + "config/metadata.max.age.ms=2000",
              R"(/cluster/config={"replica.selector.class":
                  "org.apache.kafka.common.replica.RackAwareReplicaSelector"})"},
         }) {
        CAPTURE(sim::print(set));
        set.insert(set.end(),
                   {R"(/topics/orders={"partitions":12,"replicationFactor":3})",
                    R"(/workloads/payments/key={"gen":"uniform","cardinality":100})",
                    R"(/timeline=[{"at":"8s","do":"crash","target":"broker:2","for":"12s"},
                        {"at":"24s","do":"seek","target":"client:audit","with":{"to":3}}])",
                    "/run/duration=30s", "/run/settle=5s"});
        CHECK(outcome_of(set, true).digest == outcome_of(set, false).digest);
    }
}

// 100 records per second from 5 s on, with a long linger.ms, so the producer rarely wakes.
std::vector<std::string> lingering(std::string const& timeline)
{
    return {"/workloads/payments/config/batch.size=1000000",
            "/workloads/payments/config/linger.ms=9000", "/run/duration=20s",
            "/timeline=" + timeline};
}

TEST_CASE("a killed producer counts all records that were due, even without a wake-up")
{
    for (char const* const timeline : {
             R"([{"at":"10s","do":"kill-client","target":"clients","for":"1m"}])",
             R"([{"at":"10s","do":"pause","target":"clients","for":"1m"},
                 {"at":"11s","do":"kill-client","target":"clients","for":"1m"}])",
         }) {
        CAPTURE(timeline);
        ModelCluster cluster(lingering(timeline));
        cluster.run_until(12);
        CHECK(cluster.producer().statistics().records_accepted == 500);
    }
}

TEST_CASE("a record bears the time that its producer's clock showed when it was sent")
{
    ModelCluster cluster(
        lingering(R"([{"at":"10s","do":"clock","target":"clients","with":{"skew":"10m"},
                       "for":"1s"}])"));
    cluster.finish();
    std::vector<std::int64_t> times;
    cluster.replica(1)->log().for_each_batch([&](kafka::BatchRef const& batch) {
        for (std::int32_t place = 0; place < batch->record_count; ++place)
            times.push_back(batch->timestamp_ms(place));
    });
    REQUIRE(times.size() == 1500);
    std::size_t wrong = 0;
    for (std::int64_t number = 0; std::int64_t const time : times) {
        std::int64_t const skew = number >= 500 && number < 600 ? 600'000 : 0;
        wrong += time == times.front() + 10 * number++ + skew ? 0 : 1;
    }
    CHECK(wrong == 0);
}

TEST_CASE("the outcome digest changes if an acknowledgement is slightly later")
{
    std::vector<std::string> set{"/workloads/payments/records=1", "/run/duration=10s"};
    Outcome const one = outcome_of(set, true);
    set.emplace_back("/workloads/payments/start=5000001us");
    Outcome const later = outcome_of(set, true);
    CHECK(one.digest.facts() == later.digest.facts());
    CHECK(one.digest.text() != later.digest.text());
}

TEST_CASE("parked fetches stay parked in the settle phase if there is no fault to heal")
{
    ModelCluster cluster({"/workloads/payments/records=5", "/run/duration=20s"});
    REQUIRE_FALSE(cluster.run_until(19, [] { return false; }));
    REQUIRE(cluster.is.engine().network().parked_count() == 3);  // Two followers and a reader.
    CHECK_FALSE(
        cluster.run_until(25, [&] { return cluster.is.engine().network().parked_count() != 3; }));
}

}  // namespace odradek::tests::reckoning_test
