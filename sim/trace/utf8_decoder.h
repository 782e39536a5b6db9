// Decodes and validates one UTF-8 character.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace odradek::sim {

// A decoded code point and its length in bytes, which is 0 for invalid UTF-8.
struct Character {
    std::uint32_t value{0};
    std::size_t size{0};
};

// `text` must not be empty.
inline Character first_character(std::string_view text)
{
    auto const lead = static_cast<unsigned char>(text.front());
    if (lead < 0x80)
        return {lead, 1};
    std::size_t const size = lead < 0xc2   ? 0
                             : lead < 0xe0 ? 2
                             : lead < 0xf0 ? 3
                             : lead < 0xf5 ? 4
                                           : 0;
    if (size == 0 || text.size() < size)
        return {};
    std::uint32_t value = lead & (0xffU >> (size + 1));
    for (char const c : text.substr(1, size - 1)) {
        auto const byte = static_cast<unsigned char>(c);
        if ((byte & 0xc0U) != 0x80U)
            return {};
        value = (value << 6) | (byte & 0x3fU);
    }
    bool const is_overlong = (size == 3 && value < 0x800) || (size == 4 && value < 0x10000);
    bool const is_surrogate = value >= 0xd800 && value < 0xe000;
    if (is_overlong || is_surrogate || value > 0x10ffff)
        return {};
    return {value, size};
}

}  // namespace odradek::sim
