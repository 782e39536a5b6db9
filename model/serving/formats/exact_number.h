// A JSON number without rounding, so that 19.99 is a multiple of 0.01 and 3.0 is an integer.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace odradek::kafka::serving {

// The value is digits * 10^exponent. The digits neither begin nor end with 0, so zero has none.
struct ExactNumber {
    bool is_negative{false};
    std::string digits{};
    std::int64_t exponent{0};

    static std::optional<ExactNumber> parse(std::string_view text);

    bool is_integer() const { return exponent >= 0; }
    std::int64_t integer_digits() const { return std::ssize(digits) + exponent; }
    std::optional<std::int64_t> to_integer() const;
    // Empty if the divisor is zero, or has more than 18 digits.
    std::optional<bool> is_multiple_of(ExactNumber const& divisor) const;

    bool operator==(ExactNumber const&) const = default;
    std::strong_ordering operator<=>(ExactNumber const& other) const;
};

}  // namespace odradek::kafka::serving
