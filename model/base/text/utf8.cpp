#include "model/base/text/utf8.h"

#include "sim/trace/utf8_decoder.h"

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

std::size_t utf8_until(std::string_view text)
{
    for (std::size_t at = 0; at < text.size();) {
        std::size_t const size = sim::first_character(text.substr(at)).size;
        if (size == 0)
            return at;
        at += size;
    }
    return text.size();
}

}  // namespace odradek::kafka
