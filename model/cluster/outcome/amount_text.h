// Counts and rounded sizes in the sentences of a result.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

namespace odradek::kafka {

inline std::string count_text(std::int64_t count, std::string_view noun)
{
    return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

// "812 B", "1.5 MB", "120 GB".
inline std::string byte_text(std::int64_t bytes)
{
    constexpr std::string_view prefixes = "kMGTP";
    std::int64_t unit = 1000;
    std::size_t prefix = 0;
    if (bytes < unit)
        return fmt::format("{} B", bytes);
    for (; bytes / unit >= 1000 && prefix + 1 < prefixes.size(); ++prefix)
        unit *= 1000;
    std::int64_t const tenths = (bytes + unit / 20) / (unit / 10);
    return tenths >= 1000 || tenths % 10 == 0
               ? fmt::format("{} {}B", (tenths + 5) / 10, prefixes[prefix])
               : fmt::format("{}.{} {}B", tenths / 10, tenths % 10, prefixes[prefix]);
}

}  // namespace odradek::kafka
