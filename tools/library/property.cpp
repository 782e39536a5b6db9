#include "tools/library/odradek/property.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <fstream>
#include <string>
#include <vector>

namespace odradek {

// String literals, functions and virtual tables are in read-only memory. Without the list of the
// mappings, any address may be writable.
static bool has_writable_address(std::vector<std::uintptr_t> const& words)
{
    std::ifstream mappings{"/proc/self/maps"};
    if (!mappings)
        return true;
    std::uintptr_t begin = 0;
    std::uintptr_t end = 0;
    char dash = 0;
    for (std::string rest; std::getline(mappings >> std::hex >> begin >> dash >> end, rest);) {
        auto const is_inside = [&](std::uintptr_t word) { return word >= begin && word < end; };
        if (rest.starts_with(" rw") && std::ranges::any_of(words, is_inside))
            return true;
    }
    return false;
}

void detail::fill_with_zeros(std::span<std::byte> bytes) { std::ranges::fill(bytes, std::byte{}); }

bool detail::have_common_pointer(std::span<std::byte const> one, std::span<std::byte const> other)
{
    std::vector<std::uintptr_t> common;
    std::uintptr_t word = 0;
    for (std::size_t at = 0; at + sizeof word <= one.size(); at += sizeof word) {
        std::memcpy(&word, &one[at], sizeof word);
        if (word != 0 && std::memcmp(&word, &other[at], sizeof word) == 0)
            common.push_back(word);
    }
    return !common.empty() && has_writable_address(common);
}

Property independent(Property property)
{
    property.shares_state_ = nullptr;
    return property;
}

}  // namespace odradek
