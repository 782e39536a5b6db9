#include "model/base/text/utf8.h"

#include <algorithm>

namespace odradek::kafka {

void append_utf8(std::string& text, std::uint32_t character)
{
    if (character < 0x80) {
        text += static_cast<char>(character);
        return;
    }
    int const more = character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
    constexpr unsigned char leads[] = {0, 0xc0, 0xe0, 0xf0};
    text += static_cast<char>(leads[more] | (character >> (6 * more)));
    for (int i = more - 1; i >= 0; --i)
        text += static_cast<char>(0x80 | ((character >> (6 * i)) & 0x3f));
}

// Rules out overlong forms, surrogates and values above U+10FFFF.
static bool is_valid_second_byte(unsigned char lead, unsigned char second)
{
    int const lowest = lead == 0xe0 ? 0xa0 : lead == 0xf0 ? 0x90 : 0x80;
    int const highest = lead == 0xed ? 0x9f : lead == 0xf4 ? 0x8f : 0xbf;
    return second >= lowest && second <= highest;
}

std::size_t utf8_until(std::string_view text)
{
    for (std::size_t at = 0; at < text.size();) {
        auto const lead = static_cast<unsigned char>(text[at]);
        std::size_t const size = lead < 0x80                  ? 1
                                 : lead < 0xc2 || lead > 0xf4 ? 0
                                 : lead < 0xe0                ? 2
                                 : lead < 0xf0                ? 3
                                                              : 4;
        std::string_view const more = text.substr(at, size);
        bool const whole = size != 0 && more.size() == size &&
                           std::all_of(more.begin() + 1, more.end(), [](char c) {
                               return (static_cast<unsigned char>(c) & 0xc0U) == 0x80U;
                           });
        if (!whole ||
            (size > 1 && !is_valid_second_byte(lead, static_cast<unsigned char>(more[1]))))
            return at;
        at += size;
    }
    return text.size();
}

}  // namespace odradek::kafka
