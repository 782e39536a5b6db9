#include "model/base/config/describe/java_double.h"

#include <algorithm>

#include <fmt/format.h>

namespace odradek::kafka {

std::string java_double(std::string_view decimal)
{
    std::size_t const exponent_at = std::min(decimal.find_first_of("eE"), decimal.size());
    std::string digits;
    long point = 0;  // The position of the decimal point, counted from the first digit.
    bool is_fraction = false;
    for (char const c : decimal.substr(0, exponent_at)) {
        is_fraction = is_fraction || c == '.';
        if (c < '0' || c > '9' || (digits.empty() && c == '0')) {
            point -= digits.empty() && is_fraction && c == '0' ? 1 : 0;
            continue;
        }
        digits += c;
        point += is_fraction ? 0 : 1;
    }
    if (exponent_at != decimal.size())
        point += std::stol(std::string(decimal.substr(exponent_at + 1)));
    while (digits.ends_with('0'))
        digits.pop_back();
    if (digits.empty())
        return "0.0";
    auto const length = static_cast<long>(digits.size());
    auto const or_zero = [](std::string const& text) { return text.empty() ? "0" : text; };
    if (point > 7 || point < -2)
        return fmt::format("{}.{}E{}", digits.front(), or_zero(digits.substr(1)), point - 1);
    if (point <= 0)
        return "0." + std::string(static_cast<std::size_t>(-point), '0') + digits;
    if (point >= length)
        return digits + std::string(static_cast<std::size_t>(point - length), '0') + ".0";
    auto const place = static_cast<std::size_t>(point);
    return digits.substr(0, place) + "." + digits.substr(place);
}

}  // namespace odradek::kafka
