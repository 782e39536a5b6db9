#include "model/kafka/replica/slot_index.h"

#include <cstdint>
#include <map>

#include <doctest/doctest.h>

#include "sim/random/words.h"

namespace odradek::tests::slot_index_test {

using namespace odradek::kafka;

TEST_CASE("a partition is found in the slot that it was put into last, however many come and go")
{
    SlotIndex index;
    std::map<TopicPartition, std::uint32_t> known;
    sim::Words dice(1);
    auto const any = [&] {
        return TopicPartition{TopicId{static_cast<std::uint32_t>(dice.below(8))},
                              static_cast<std::int32_t>(dice.below(200)) - 1};
    };
    for (std::uint32_t turn = 0; turn < 3000; ++turn) {
        TopicPartition const changed = any();
        std::uint32_t const slot = dice.below(3) == 0 ? SlotIndex::none : turn;
        index.set(changed, slot);
        known[changed] = slot;
        TopicPartition const asked = any();
        REQUIRE(index.find(asked) == (known.contains(asked) ? known[asked] : SlotIndex::none));
    }
    for (auto const& [partition, slot] : known)
        REQUIRE(index.find(partition) == slot);
}

TEST_CASE("an update invalidates the cached result of the last lookup")
{
    SlotIndex index;
    TopicPartition const orders{TopicId{1}, 0};
    CHECK(index.find(orders) == SlotIndex::none);
    index.set(orders, 4);
    CHECK(index.find(orders) == 4);
    index.set(orders, SlotIndex::none);
    CHECK(index.find(orders) == SlotIndex::none);
}

}  // namespace odradek::tests::slot_index_test
