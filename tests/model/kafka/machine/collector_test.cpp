// Tests GC pauses. Traffic and heap size determine their frequency, and the collector their length.
#include "model/kafka/machine/collector.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <vector>

namespace odradek::tests::collector_test {

using namespace kafka;
using namespace sim::literals;

namespace {

MachineSpec machine(std::int64_t heap_gib, std::int32_t cores = 4)
{
    return {.cores = cores, .heap_bytes = heap_gib << 30};
}

// The sorted pauses during ten minutes of allocating `megabytes` per second.
std::vector<Duration> pauses(MachineSpec const& spec, std::int64_t megabytes)
{
    GarbageCollector collector(spec, 7);
    std::vector<Duration> all;
    for (Instant now; now < Instant{} + 10_min; now = now + 1_ms)
        if (Duration const pause = collector.allocate(now, megabytes * 1'000); pause != Duration{})
            all.push_back(pause);
    std::sort(all.begin(), all.end());
    return all;
}

Duration middle(std::vector<Duration> const& sorted) { return sorted[sorted.size() / 2]; }

}  // namespace

TEST_CASE("a heap of 6 GiB that gets 130 MB/s is collected every 0.9 to 2.5 seconds")
{
    std::size_t const count = pauses(machine(6, 2), 130).size();
    CHECK(count >= 240);
    CHECK(count <= 667);
}

TEST_CASE("twice the traffic makes twice as many pauses, and no longer ones")
{
    auto const usual = pauses(machine(1), 20);
    auto const busy = pauses(machine(1), 40);
    CHECK(std::abs(static_cast<double>(busy.size()) / static_cast<double>(usual.size()) - 2) < 0.1);
    CHECK(std::abs((middle(busy) - middle(usual)).us()) < 2'000);
}

TEST_CASE("nine of ten pauses on four cores last 22 ms at most, half of them 11 ms")
{
    auto const all = pauses(machine(1), 40);
    CHECK(middle(all) <= 11_ms);
    CHECK(middle(all) >= 8_ms);
    CHECK(all[all.size() * 9 / 10 - 1] <= 22_ms);
    CHECK(all.back() >= 25_ms);
}

TEST_CASE("a higher pause target gives fewer pauses")
{
    MachineSpec patient = machine(1);
    patient.max_pause = 200_ms;
    CHECK(pauses(patient, 40).size() * 5 < pauses(machine(1), 40).size());
}

TEST_CASE("nobody notices the pauses of ZGC, and there are none without a collector")
{
    MachineSpec modern = machine(1);
    modern.collector = Collector::zgc;
    CHECK(pauses(modern, 130).back() < 1_ms);
    modern.collector = Collector::none;
    CHECK(pauses(modern, 130).empty());
}

TEST_CASE("explicitly configured pauses do not depend on the traffic")
{
    MachineSpec spec = machine(1);
    spec.pauses = GcPauses{200_ms, 10_s};
    GarbageCollector collector(spec, 7);
    CHECK(collector.allocate(Instant{} + 1_s, std::int64_t{1} << 40) == Duration{});
    Duration stood;
    for (Instant now; now < Instant{} + 100_s; now = now + 1_ms)
        if (collector.resumes_at(now) != now)
            stood += 1_ms;
    CHECK(stood >= 1'990_ms);
    CHECK(stood <= 2'010_ms);
    // Work that spans several pauses is delayed by each of them.
    Duration const took = collector.finishes_at({}, 98_s) - Instant{};
    CHECK(took >= 99'800_ms);
    CHECK(took <= 100_s);
    CHECK(collector.resumes_at(collector.finishes_at({}, 50_s)) == collector.finishes_at({}, 50_s));
}

}  // namespace odradek::tests::collector_test
