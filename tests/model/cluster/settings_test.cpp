// Tests the workload settings that steps override.
#include <doctest/doctest.h>

#include "model/cluster/steps/settings.h"

namespace odradek::kafka::test {

TEST_CASE("the latest rate override applies, and removing it restores the previous one")
{
    ProducerWorkload producer;
    producer.rate = Rate{100, sim::Duration{1}};
    SetWorkloadDetails slow;
    slow.rate = Rate{1, sim::Duration{1}};
    SetWorkloadDetails as_fast_as_it_can;
    Settings settings;
    std::uint32_t const first = settings.set(2, slow);
    std::uint32_t const second = settings.set(2, as_fast_as_it_can);

    CHECK_FALSE(settings.rate(2, producer));
    CHECK(settings.rate(1, producer) == producer.rate);  // Another workload.
    CHECK(settings.unset(second) == 2);
    CHECK(settings.rate(2, producer) == slow.rate);
    CHECK(settings.unset(first) == 2);
    CHECK(settings.rate(2, producer) == producer.rate);
}

TEST_CASE("what is set for one member changes nothing for the others of its workload")
{
    Workload reader;
    reader.is = ReaderWorkload{};
    SetWorkloadDetails pause;
    pause.paused = true;
    pause.member = 1;
    SetWorkloadDetails more;
    more.members = 4;
    Settings settings;
    settings.set(0, pause);
    settings.set(0, more);

    CHECK(settings.work(0, 1, reader).paused);
    CHECK_FALSE(settings.work(0, 0, reader).paused);
    CHECK(settings.members(0, 2) == 4);
    CHECK(settings.members(1, 2) == 2);
}

}  // namespace odradek::kafka::test
