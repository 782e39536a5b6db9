#include "sim/engine/timers.h"

#include <cstdint>
#include <map>

#include <doctest/doctest.h>

#include "sim/random/words.h"

namespace odradek::tests::timers_test {

using odradek::sim::Timer;
using odradek::sim::Timers;

TEST_CASE("each timer of a process keeps a slot of its own, however many others come")
{
    sim::Words words(1);
    Timers timers;
    std::map<Timer, std::uint32_t> known;
    std::uint32_t wrong = 0;
    for (int step = 0; step < 20'000; ++step) {
        Timer const timer{static_cast<std::uint16_t>(words.below(40)),
                          static_cast<std::uint32_t>(words.below(100) << words.below(2) * 24)};
        auto const next = static_cast<std::uint32_t>(known.size());
        std::uint32_t const slot = known.emplace(timer, next).first->second;
        wrong += timers.slot_of(timer) == slot && timers[slot].timer == timer ? 0 : 1;
    }
    CHECK(wrong == 0);
    CHECK(timers.size() == known.size());
}

TEST_CASE("a timer that was never armed is cancelled without a trace")
{
    Timers timers;
    timers[timers.slot_of({1, 1})].armed = true;
    timers.cancel({1, 2});
    CHECK(timers.size() == 1);
    CHECK(timers[0].armed);
    timers.cancel({1, 1});
    CHECK(!timers[0].armed);
}

}  // namespace odradek::tests::timers_test
