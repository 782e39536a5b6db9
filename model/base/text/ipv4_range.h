// An IPv4 address, or a range in CIDR notation.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

namespace odradek::kafka {

struct Ipv4Range {
    static constexpr unsigned address_bits = 32;

    std::uint64_t address{0};
    unsigned prefix_bits{address_bits};  // A text may claim more than `address_bits`.

    bool contains(Ipv4Range const& other) const
    {
        return prefix_bits <= address_bits &&
               (address ^ other.address) >> (address_bits - prefix_bits) == 0;
    }
};

inline std::optional<Ipv4Range> parse_ipv4_range(std::string_view text)
{
    Ipv4Range range;
    for (char const separator : {'.', '.', '.', '/', '\0'}) {
        std::uint8_t number = 0;
        auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
        text.remove_prefix(static_cast<std::size_t>(end - text.data()));
        if (error != std::errc{} || (text.empty() ? separator == '.' : text[0] != separator))
            return std::nullopt;
        if (separator == '\0')
            range.prefix_bits = number;
        else
            range.address = range.address << 8U | number;
        if (text.empty())
            return range;
        text.remove_prefix(1);
    }
    return std::nullopt;
}

}  // namespace odradek::kafka
