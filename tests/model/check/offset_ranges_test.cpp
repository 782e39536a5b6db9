#include "model/check/offset_ranges.h"

#include <cstdint>
#include <iterator>
#include <set>

#include <doctest/doctest.h>

#include "sim/random/words.h"

namespace odradek::tests::offset_ranges_test {

using kafka::check::OffsetRanges;
using Offsets = std::set<std::int64_t>;

std::int64_t count_in(Offsets const& offsets, std::int64_t from, std::int64_t to)
{
    return std::distance(offsets.lower_bound(from), offsets.lower_bound(to));
}

void require_alike(OffsetRanges const& ranges, Offsets const& offsets)
{
    for (std::int64_t from = -1; from < 70; ++from) {
        std::int64_t end = from;
        while (offsets.contains(end))
            ++end;
        REQUIRE(ranges.end_from(from) == end);
        REQUIRE(ranges.count(from, from + 9) == count_in(offsets, from, from + 9));
    }
}

TEST_CASE("offset ranges match a reference set after random insertions")
{
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        CAPTURE(seed);
        sim::Words dice(seed);
        OffsetRanges ranges;
        Offsets offsets;
        for (int turn = 0; turn < 20; ++turn) {
            require_alike(ranges, offsets);
            auto const from = static_cast<std::int64_t>(dice.below(60));
            std::int64_t const to = from + static_cast<std::int64_t>(dice.below(8));
            REQUIRE(ranges.add(from, to) == count_in(offsets, from, to));
            for (std::int64_t offset = from; offset < to; ++offset)
                offsets.insert(offset);
        }
    }
}

}  // namespace odradek::tests::offset_ranges_test
