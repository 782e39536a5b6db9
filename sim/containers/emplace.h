// std::vector::emplace_back for what every event appends. A vector that has to grow hands the new
// item to a function, so every item is first put together in memory, field by field, and then
// copied in wide words, which wait for all those writes. Here room is made first.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace odradek::sim {

template <class T>
[[gnu::noinline]] void double_capacity(std::vector<T>& items)
{
    items.reserve(std::max<std::size_t>(2 * items.size(), 1));
}

// No part refers to one of the items.
template <class T, class... Parts>
[[gnu::always_inline]] inline T& emplace(std::vector<T>& items, Parts&&... parts)
{
    while (items.size() == items.capacity())
        double_capacity(items);
    return items.emplace_back(std::forward<Parts>(parts)...);
}

}  // namespace odradek::sim
