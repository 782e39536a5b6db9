// Tests the look-ahead of a producer that cannot send, because it has no producer ID yet.
#include "model/client/producer/look_ahead.h"

#include <doctest/doctest.h>

#include "sim/random/chance.h"
#include "sim/random/words.h"
#include "tests/model/client/client_world.h"

namespace odradek::tests::look_ahead_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

ProducerWorkload keyed(std::int32_t value_bytes)
{
    ProducerWorkload load;
    load.topics = {"orders"};
    load.rate = Rate{1, 1_ms};
    load.arrival = Arrival::poisson;
    load.key = KeySpec{KeySpec::Gen::uniform, 50, 0};
    load.value.size = SizeSpec::constant(value_bytes);
    return load;
}

struct BlockedProducer {
    explicit BlockedProducer(std::uint64_t seed, ProducerWorkload const& load = keyed(300),
                             std::int64_t memory = 400'000, Instant stop = Instant::never())
        : config(resolve_producer_config({4, 0}, {{"buffer.memory", std::to_string(memory)}})),
          chance(seed),
          arrivals(load, stop),
          sender(0, config, {"orders"}, test::nodes(1), {}, {})
    {
        Out out;
        sender.metadata().on_response(env(), test::metadata_of(1, 3), out);
        sender.accumulator().learn(0, *sender.metadata().view().topic("orders"));
        arrivals.begin({});
    }
    Env env()
    {
        Env env;
        env.now = env.wall = now;
        env.chance = &chance;
        env.reckons = reckons;
        return env;
    }
    // Calls send() for all records that are due. Returns false if buffer.memory is exhausted.
    bool advance_to(Instant when)
    {
        now = when;
        Arrivals::Record record;
        while (arrivals.peek(env(), 0, record) && record.due <= now) {
            if (sender.accumulator().append(env(), sender.metadata().view(), arrivals, record,
                                            record.due,
                                            record.due) == Accumulator::Appended::no_memory)
                return false;
            arrivals.take();
            last_return = last_sent[0] = record.due;
        }
        return true;
    }
    Instant next_change(LookAhead& look, Instant horizon)
    {
        Env const at = env();
        return look.next_change({at, config, arrivals, sender, last_sent, last_return, {}},
                                horizon);
    }

    ProducerConfig config;
    sim::Chance chance;
    Arrivals arrivals;
    Sender sender;
    std::vector<Instant> last_sent{Instant{}};
    Instant last_return;
    Instant now;
    bool reckons{true};
};

}  // namespace

TEST_CASE("a resumed look-ahead gives the same result as a fresh one")
{
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        CAPTURE(seed);
        BlockedProducer producer(seed);
        sim::Words words(seed);
        LookAhead kept;
        bool has_memory = true;
        for (int step = 0; has_memory && step < 200; ++step) {
            CAPTURE(step);
            Instant const horizon =
                producer.now + sim::Duration{static_cast<std::int64_t>(words.below(3'000'000'000))};
            LookAhead fresh;
            LookAhead copy = kept;
            Instant const expected = producer.next_change(fresh, horizon);
            CHECK(producer.next_change(copy, horizon) == expected);
            CHECK(producer.next_change(kept, horizon) == expected);
            has_memory = producer.advance_to(
                producer.now + sim::Duration{static_cast<std::int64_t>(words.below(40'000'000))});
        }
        CHECK_FALSE(has_memory);  // So the look-ahead also predicted the full buffer.
    }
}

TEST_CASE("while nothing can be sent, the look-ahead scans each future record once")
{
    BlockedProducer producer(1, keyed(10), 100'000);
    LookAhead look;
    for (int step = 1; step <= 100; ++step) {
        producer.next_change(look, producer.now + 1_s);
        REQUIRE(producer.advance_to(producer.now + 5_ms));
    }
    CHECK(look.begun() == 1);

    look.forget();
    producer.next_change(look, producer.now + 1_s);
    CHECK(look.begun() == 2);
}

TEST_CASE("skipping the scan when all records fit in the buffer keeps the wake-up time")
{
    for (std::uint64_t seed = 1; seed <= 24; ++seed) {
        CAPTURE(seed);
        sim::Words words(seed);
        ProducerWorkload load = keyed(300);
        if (seed % 3 == 0)
            load.records = 1 + words.below(4000);
        Instant const stop = seed % 4 == 0 ? Instant{} + 2500_ms : Instant::never();
        BlockedProducer producer(seed, load, 1'400'000, stop);
        LookAhead reckoned;
        for (int step = 0; step < 25; ++step) {
            CAPTURE(step);
            Instant const horizon =
                producer.now + sim::Duration{static_cast<std::int64_t>(words.below(4'000'000'000))};
            producer.reckons = true;
            Instant const wakes = producer.next_change(reckoned, horizon);
            producer.reckons = false;
            LookAhead each;
            REQUIRE(wakes == producer.next_change(each, horizon));
            if (step == 0)
                CHECK(reckoned.begun() == 0);
            REQUIRE(producer.advance_to(producer.now + 140_ms));
        }
    }
}

}  // namespace odradek::tests::look_ahead_test
