// Names as a sentence has them: "broker-1, broker-2 and broker-3".
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::kafka::words {

// Of more than `most` only the first: "orders-0, orders-1 and 14 more".
inline std::string listed(std::vector<std::string> const& names, std::size_t most = SIZE_MAX,
                          std::string_view last = " and ")
{
    std::size_t const shown = std::min(names.size(), most);
    std::string text;
    for (std::size_t i = 0; i < shown; ++i)
        text.append(i == 0 ? "" : i + 1 == names.size() ? last : ", ").append(names[i]);
    if (shown < names.size())
        text += " and " + std::to_string(names.size() - shown) + " more";
    return text;
}

}  // namespace odradek::kafka::words
