#include "model/check/partition_map.h"

#include <algorithm>
#include <map>

#include <doctest/doctest.h>

#include "sim/random/words.h"

namespace odradek::tests::partition_map_test {

TEST_CASE("a PartitionMap and its copies have the entries of a std::map")
{
    kafka::check::PartitionMap<int> map;
    std::map<kafka::TopicPartition, int> expected;
    for (std::uint64_t i = 0; i < 3000; ++i) {
        std::uint64_t const bits = sim::mix64(i);
        kafka::TopicPartition const id{kafka::TopicId{static_cast<std::uint32_t>(bits % 7)},
                                       static_cast<std::int32_t>((bits >> 8) % 90) - 1};
        if (i % 100 == 99) {
            auto copy = map;
            copy[id] += 1000;
            REQUIRE(std::ranges::equal(map, expected));
            copy[id] -= 1000;
            map = copy;
        }
        map[id] += 1;
        expected[id] += 1;
    }
    CHECK(std::ranges::equal(map, expected));
}

}  // namespace odradek::tests::partition_map_test
