#include "sim/containers/partition_point.h"

#include <cstddef>
#include <numeric>
#include <vector>

#include <doctest/doctest.h>

namespace odradek::tests::partition_point_test {

TEST_CASE("the point where a list parts is found wherever it is, from its end too")
{
    for (std::size_t count = 0; count < 20; ++count) {
        std::vector<std::size_t> items(count);
        std::iota(items.begin(), items.end(), 0);
        for (std::size_t point = 0; point <= count; ++point) {
            auto const is_before = [point](std::size_t item) { return item < point; };
            CHECK(sim::partition_point(items.data(), count, is_before) == point);
            CHECK(sim::partition_point_near_end(items.data(), count, is_before) == point);
        }
    }
}

}  // namespace odradek::tests::partition_point_test
