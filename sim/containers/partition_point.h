// std::partition_point for short lists that are searched all the time for something else: a
// processor has nothing to guess.
#pragma once

#include <cstddef>

namespace odradek::sim {

// Index of the first of `count` items that is not `is_before`, which holds for the first ones and
// for none behind them.
template <class T, class IsBefore>
std::size_t partition_point(T const* items, std::size_t count, IsBefore is_before)
{
    if (count == 0)
        return 0;
    T const* at = items;
    while (count > 1) {
        std::size_t const half = count / 2;
        at = is_before(at[half]) ? at + half : at;
        count -= half;
    }
    return static_cast<std::size_t>(at - items) + (is_before(*at) ? 1 : 0);
}

// The same, where it is mostly one of the last: in a log, of what is at its end.
template <class T, class IsBefore>
std::size_t partition_point_near_end(T const* items, std::size_t count, IsBefore is_before)
{
    for (int few = 4; few != 0; --few, --count)
        if (count == 0 || is_before(items[count - 1]))
            return count;
    return partition_point(items, count, is_before);
}

}  // namespace odradek::sim
