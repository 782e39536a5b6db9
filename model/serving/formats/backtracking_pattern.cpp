#include "model/serving/formats/backtracking_pattern.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <optional>
#include <regex>

#include <fmt/format.h>

#include "model/serving/formats/format.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t max_backtracking_bytes = 2000;  // Of a pattern.
constexpr std::size_t max_backtracking_depth = 20'000;
constexpr std::size_t max_backtracking_steps = 5'000'000;

// libstdc++ has no limit on backtracking, but compares positions at each step.
struct MeteredPosition {
    using iterator_category = std::bidirectional_iterator_tag;
    using value_type = wchar_t;
    using difference_type = std::ptrdiff_t;
    using pointer = wchar_t const*;
    using reference = wchar_t const&;

    pointer at{nullptr};
    std::size_t* steps{nullptr};

    reference operator*() const { return *at; }
    MeteredPosition& operator++() { return *this = {at + 1, steps}; }
    MeteredPosition& operator--() { return *this = {at - 1, steps}; }
    MeteredPosition operator++(int) { return {at++, steps}; }
    MeteredPosition operator--(int) { return {at--, steps}; }
    bool operator==(MeteredPosition const& other) const
    {
        if (steps != nullptr && ++*steps > max_backtracking_steps)
            throw std::regex_error(std::regex_constants::error_complexity);
        return at == other.at;
    }
};

std::wstring pattern_code_points(std::string_view utf8)
{
    std::wstring points;
    for (char const c : utf8) {
        auto const byte = static_cast<unsigned char>(c);
        int const marks = std::countl_one(byte);
        if (marks != 1 || points.empty())
            points.push_back(0);
        points.back() = static_cast<wchar_t>((points.back() << 6) | (byte & (0x7f >> marks)));
    }
    return points;
}

std::optional<std::wregex> compile_for_backtracking(std::string_view expression)
try {
    // The library would read a Unicode property as plain letters.
    if (expression.size() > max_backtracking_bytes ||
        expression.find("\\p{") != std::string_view::npos ||
        expression.find("\\P{") != std::string_view::npos)
        return std::nullopt;
    return std::wregex(pattern_code_points(expression));
} catch (std::regex_error const&) {
    return std::nullopt;
}

std::optional<bool> search_with_step_limit(std::wregex const& pattern, std::wstring const& text)
try {
    std::size_t steps = 0;
    return std::regex_search(MeteredPosition{text.data(), &steps},
                             MeteredPosition{text.data() + text.size(), &steps}, pattern);
} catch (std::regex_error const&) {
    return std::nullopt;
}

}  // namespace

PatternSearch backtracking_search(std::string_view expression)
{
    // For each character, the library can recurse through each group and alternative.
    auto const levels = static_cast<std::size_t>(
        std::ranges::count_if(expression, [](char c) { return c == '(' || c == '|'; }));
    return [compiled = compile_for_backtracking(expression), name = printable_line(expression, 200),
            max_bytes = max_backtracking_depth / (2 * levels + 4)](std::string const& text) {
        if (compiled && text.size() <= max_bytes)
            if (auto const occurs = search_with_step_limit(*compiled, pattern_code_points(text)))
                return *occurs;
        throw FormatLimitError(
            fmt::format("the pattern {} cannot be checked: {}", name,
                        compiled ? "the text is too long for it; shorten the text, or simplify "
                                   "the pattern"
                                 : "it is invalid, or has an unsupported feature such as "
                                   "lookbehind; use a copy of the schema without it"));
    };
}

}  // namespace odradek::kafka::serving
