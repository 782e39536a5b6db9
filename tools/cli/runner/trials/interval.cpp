#include "tools/cli/runner/trials/interval.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

namespace odradek::cli {

namespace {

constexpr double tail_probability = 0.025;  // The probability of each tail.

// The binomial distribution function: the probability of at most `max_hits` hits in `runs` trials.
double at_most(std::uint64_t max_hits, std::uint64_t runs, double probability)
{
    double const n = static_cast<double>(runs);
    double sum = 0;
    for (std::uint64_t i = 0; i <= max_hits; ++i) {
        double const k = static_cast<double>(i);
        sum += std::exp(std::lgamma(n + 1) - std::lgamma(k + 1) - std::lgamma(n - k + 1) +
                        k * std::log(probability) + (n - k) * std::log1p(-probability));
    }
    return std::min(sum, 1.0);
}

// Solves at_most() == target by bisection. at_most() decreases as the probability increases.
double probability_for(std::uint64_t max_hits, std::uint64_t runs, double target)
{
    double low = 0;
    double high = 1;
    constexpr int halvings = 40;
    for (int i = 0; i < halvings; ++i) {
        double const middle = (low + high) / 2;
        (at_most(max_hits, runs, middle) > target ? low : high) = middle;
    }
    return (low + high) / 2;
}

}  // namespace

Interval interval_of(std::uint64_t hits, std::uint64_t runs)
{
    Interval interval;
    if (runs == 0)
        return interval;
    if (hits > 0)
        interval.low = probability_for(hits - 1, runs, 1 - tail_probability);
    if (hits < runs)
        interval.high = probability_for(hits, runs, tail_probability);
    return interval;
}

std::string percentage(double share)
{
    double const percent = share * 100;
    return fmt::format("{:.{}f} %", percent,
                       percent == 0 || percent >= 9.95 ? 0
                       : percent >= 0.95               ? 1
                                                       : 2);
}

std::string probability_text(std::uint64_t hits, std::uint64_t runs)
{
    if (runs == 0)
        return "no runs";
    Interval const interval = interval_of(hits, runs);
    if (hits == 0)
        return "none: below " + percentage(interval.high);
    if (hits == runs)
        return "all: above " + percentage(interval.low);
    std::string const low = percentage(interval.low);
    std::string const high = percentage(interval.high);
    auto const number = [](std::string const& text) { return text.substr(0, text.size() - 2); };
    return fmt::format("{} ({}-{})",
                       percentage(static_cast<double>(hits) / static_cast<double>(runs)),
                       number(low), number(high));
}

}  // namespace odradek::cli
