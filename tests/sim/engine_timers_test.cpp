// Tests the engine's timer guarantees, also under clock faults.
#include <cstdint>

#include <doctest/doctest.h>

#include "tests/sim/probe_pair.h"

namespace odradek::sim {
namespace {

using namespace literals;
using probe::at;
using probe::Log;
using probe::Pair;

TEST_CASE("a timer fires once; arming again moves it, earlier or later; a cancelled one is silent")
{
    Pair pair;
    pair.log(pair.a);
    pair.has(pair.a, [](auto&, auto&, probe::Out& out) {
        out.arm({1}, 100_ms);  // Rearmed for later.
        out.arm({1}, 300_ms);
        out.arm({2}, 300_ms);  // Rearmed for earlier.
        out.arm({2}, 100_ms);
        out.arm({3, 7}, 50_ms);
        out.arm({4}, 50_ms);
        out.cancel({4});
        out.cancel({5});
        out.arm({6}, -(1_s));
        out.arm({7}, Duration::forever());
    });
    pair.until(5_s);
    CHECK(pair.log(pair.a) == Log{"timer 6.0 at 1 ms", "timer 3.7 at 51 ms", "timer 2.0 at 101 ms",
                                  "timer 1.0 at 301 ms"});
    CHECK(pair.engine.events_pending() == 0);
}

TEST_CASE("repeatedly rearming a timer adds no events")
{
    Pair pair;
    for (int i = 0; i < 1000; ++i)
        pair.has(pair.a, [](auto&, auto&, probe::Out& out) { out.arm({1}, 100_ms); });
    CHECK(pair.engine.events_pending() == 1);
}

TEST_CASE("timers measure by the clock of their host")
{
    Pair pair;
    HostId const host = pair.engine.host_of(pair.a);
    auto const arm = [&](Duration delay) {
        pair.log(pair.a);
        pair.has(pair.a, [&](auto&, auto&, probe::Out& out) { out.arm({1}, delay); });
    };
    auto const fired_at = [&]() -> std::int64_t {
        Instant when;
        pair.engine.run({.until = pair.engine.now() + 100_s}, [&](probe::Engine& engine) {
            when = engine.now();
            return pair.engine.process(pair.a).log.empty();
        });
        return when.ms();
    };
    pair.until(1_s);
    SUBCASE("a fast clock fires early")
    {
        pair.engine.clock(host).add_drift(at(1_s), 250'000);
        pair.engine.clock_changed(host);
        arm(1_s);
        CHECK(fired_at() == 1800);
    }
    SUBCASE("a clock that becomes fast or slow moves the rest of the way")
    {
        arm(1_s);
        pair.until(1500_ms);
        pair.engine.clock(host).add_drift(at(1500_ms), 250'000);
        pair.engine.clock_changed(host);
        SUBCASE("fast") { CHECK(fired_at() == 1900); }
        SUBCASE("then slow")
        {
            pair.engine.clock(host).add_drift(at(1500_ms), -750'000);
            pair.engine.clock_changed(host);
            CHECK(fired_at() == 2500);
        }
    }
    SUBCASE("while the clock stands still nothing fires; the rest is measured afterwards")
    {
        arm(1_s);
        pair.until(1500_ms);
        pair.engine.clock(host).freeze(at(1500_ms));
        pair.engine.clock_changed(host);
        pair.until(5_s);
        CHECK(pair.log(pair.a).empty());
        pair.engine.clock(host).unfreeze(at(5_s));
        pair.engine.clock_changed(host);
        CHECK(fired_at() == 5500);
    }
    SUBCASE("a timer armed while the clock stands still waits for it")
    {
        pair.engine.clock(host).freeze(at(1_s));
        pair.engine.clock_changed(host);
        arm(1_s);
        pair.until(3_s);
        CHECK(pair.log(pair.a).empty());
        pair.engine.clock(host).unfreeze(at(3_s));
        pair.engine.clock_changed(host);
        CHECK(fired_at() == 4000);
    }
    SUBCASE("a step of the wall clock moves no timer")
    {
        arm(1_s);
        pair.engine.clock(host).step(5_s);
        pair.engine.clock_changed(host);
        CHECK(fired_at() == 2000);
    }
    CHECK(pair.log(pair.a).size() == 1);
}

TEST_CASE("an infinite timer schedules no event, even on a clock that has gained time")
{
    Pair pair;
    HostId const host = pair.engine.host_of(pair.a);
    pair.engine.clock(host).add_drift(pair.engine.now(), 250'000);
    pair.until(4_s);
    pair.engine.clock(host).add_drift(pair.engine.now(), -250'000);
    pair.has(pair.a, [](auto&, Env const& env, probe::Out& out) {
        out.arm({1}, Instant::never() - env.now);
    });
    CHECK(pair.engine.events_pending() == 0);
}

TEST_CASE("a clock step affects only its host, including processes that are added later")
{
    Pair pair(true);
    HostId const host = pair.engine.host_of(pair.a);
    pair.engine.clock(host).step(5_s);
    NodeId const later = pair.engine.add_process(host, "later", {});
    NodeId const elsewhere = pair.engine.add_process(host.next(), "elsewhere", {});
    pair.engine.start(later);
    pair.engine.start(elsewhere);
    pair.until(1_s);
    auto const wall_of = [&](NodeId node) {
        Instant wall;
        pair.has(node, [&](auto&, Env const& env, auto&) { wall = env.wall; });
        return wall;
    };
    for (NodeId const node : {pair.a, pair.b, later})
        CHECK(wall_of(node) == at(6_s));
    CHECK(wall_of(elsewhere) == at(1_s));
}

}  // namespace
}  // namespace odradek::sim
