#include "model/base/protocol/directory_id.h"

#include <string_view>

#include "sim/wide.h"

namespace odradek::kafka {

std::string to_string(DirectoryId directory)
{
    constexpr std::string_view digits =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    constexpr int bits = 6;
    std::string text(22, ' ');
    // 128 bits and four of padding, six at a time from the top.
    sim::UnsignedWide rest = sim::UnsignedWide{directory.most} << 64 | directory.least;
    for (char& digit : text) {
        digit = digits[static_cast<std::size_t>(rest >> (128 - bits))];
        rest <<= bits;
    }
    return text;
}

}  // namespace odradek::kafka
