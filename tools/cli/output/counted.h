// "1 run", "3 runs", "2 processes".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

namespace odradek::cli {

inline std::string counted(std::uint64_t number, std::string_view what)
{
    std::string_view const plural = what.ends_with('s') ? "es" : "s";
    return fmt::format("{} {}{}", number, what, number == 1 ? "" : plural);
}

// ", 190 records", or nothing where one is meant anyway: what follows a violation's name.
inline std::string extent_text(std::uint64_t count, std::string_view unit)
{
    return count == 1 ? std::string{} : ", " + counted(count, unit);
}

}  // namespace odradek::cli
