#include "tools/cli/commands/course/web_address.h"

#include <charconv>

#include <fmt/format.h>

namespace odradek::lessons {

std::string percent_encode(std::string_view name)
{
    constexpr std::string_view plain =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.~";
    std::string part;
    for (char const c : name)
        part += plain.find(c) != std::string_view::npos
                    ? std::string(1, c)
                    : fmt::format("%{:02X}", static_cast<unsigned char>(c));
    return part;
}

std::string percent_decode(std::string_view part)
{
    constexpr int hexadecimal = 16;
    std::string name;
    for (std::size_t i = 0; i < part.size(); ++i) {
        unsigned char byte = 0;
        char const* const digits = part.data() + i + 1;
        if (part[i] == '%' && i + 2 < part.size() &&
            std::from_chars(digits, digits + 2, byte, hexadecimal).ptr == digits + 2) {
            name += static_cast<char>(byte);
            i += 2;
        } else {
            name += part[i];
        }
    }
    return name;
}

}  // namespace odradek::lessons
