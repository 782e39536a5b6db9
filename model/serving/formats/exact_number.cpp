#include "model/serving/formats/exact_number.h"

#include <algorithm>
#include <utility>

#include "model/serving/formats/json_values.h"

namespace odradek::kafka::serving {

std::optional<ExactNumber> ExactNumber::parse(std::string_view text)
{
    ExactNumber number{.is_negative = text.starts_with('-')};
    text.remove_prefix(number.is_negative ? 1 : 0);
    if (std::size_t const mark = text.find_first_of("eE"); mark != std::string_view::npos) {
        std::string_view const power = text.substr(mark + 1);
        auto const exponent = parse_whole_number(power.substr(power.starts_with('+') ? 1 : 0));
        if (!exponent || !std::in_range<std::int32_t>(*exponent))
            return std::nullopt;
        number.exponent = *exponent;
        text = text.substr(0, mark);
    }
    std::string& digits = number.digits = text;
    if (std::size_t const point = text.find('.'); point != std::string_view::npos) {
        number.exponent -= std::ssize(text.substr(point + 1));
        digits.erase(point, 1);
    }
    if (digits.empty() || digits.find_first_not_of("0123456789") != std::string::npos)
        return std::nullopt;
    for (; digits.ends_with('0'); digits.pop_back())
        ++number.exponent;
    digits.erase(0, digits.find_first_not_of('0'));
    return digits.empty() ? ExactNumber{} : number;
}

std::optional<std::int64_t> ExactNumber::to_integer() const
{
    if (!is_integer() || integer_digits() > 19)
        return std::nullopt;
    return parse_whole_number((is_negative ? "-" : "0") + digits +
                              std::string(static_cast<std::size_t>(exponent), '0'));
}

std::optional<bool> ExactNumber::is_multiple_of(ExactNumber const& divisor) const
{
    auto const modulus = static_cast<std::uint64_t>(parse_whole_number(divisor.digits).value_or(0));
    if (modulus == 0 || divisor.digits.size() > 18)
        return std::nullopt;
    if (exponent < divisor.exponent)
        return digits.empty();
    // The modulus has fewer than 64 prime factors, so further zeros change nothing.
    auto const zeros = std::min<std::int64_t>(exponent - divisor.exponent, 64);
    std::uint64_t remainder = 0;
    for (char const digit : digits + std::string(static_cast<std::size_t>(zeros), '0'))
        remainder = (remainder * 10 + static_cast<std::uint64_t>(digit - '0')) % modulus;
    return remainder == 0;
}

std::strong_ordering ExactNumber::operator<=>(ExactNumber const& other) const
{
    if (is_negative != other.is_negative)
        return other.is_negative <=> is_negative;
    ExactNumber const& left = is_negative ? other : *this;
    ExactNumber const& right = is_negative ? *this : other;
    if (digits.empty() || other.digits.empty() || integer_digits() == other.integer_digits())
        return left.digits.compare(right.digits) <=> 0;
    return left.integer_digits() <=> right.integer_digits();
}

}  // namespace odradek::kafka::serving
