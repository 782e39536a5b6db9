// The random source of a search. It is separate from the cluster's, so a choice changes no run.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <numeric>
#include <vector>

#include "sim/random/words.h"
#include "sim/time.h"

namespace odradek::kafka::guided {

// Compilers evaluate function arguments in different orders, so never draw in two of them.
class Random : public sim::Words {
public:
    using Words::Words;

    bool percent(std::uint64_t probability) { return below(100) < probability; }

    template <class Items>
    auto pick(Items const& items)
    {
        return items[below(items.size())];
    }

    // Draws an index in proportion to its weight. At least one weight must be positive.
    std::size_t weighted(std::vector<std::uint64_t> const& weights)
    {
        std::uint64_t rest =
            below(std::accumulate(weights.begin(), weights.end(), std::uint64_t{0}));
        std::size_t index = 0;
        while (rest >= weights[index])
            rest -= weights[index++];
        return index;
    }

    // Draws whole milliseconds, with equal probability for each doubling. Needs 1 ms <= low < high.
    sim::Duration between(sim::Duration low, sim::Duration high)
    {
        auto const least = static_cast<std::uint64_t>(low.ms());
        auto const most = static_cast<std::uint64_t>(high.ms());
        std::uint64_t const from = least << below(std::bit_width((most - 1) / least));
        return {1'000'000 * static_cast<std::int64_t>(from + below(std::min(from, most - from)))};
    }
};

}  // namespace odradek::kafka::guided
