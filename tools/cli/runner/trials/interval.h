// Confidence intervals for probabilities estimated from a sample of runs.
#pragma once

#include <cstdint>
#include <string>

namespace odradek::cli {

struct Interval {
    double low{0};
    double high{1};
};

// The exact 95 % Clopper-Pearson interval, which is also valid if `hits` is 0 or equals `runs`.
Interval interval_of(std::uint64_t hits, std::uint64_t runs);

// "none: below 1.8 %", "31 % (25-38)", "all: above 98 %".
std::string probability_text(std::uint64_t hits, std::uint64_t runs);

// Rounds for display: "0.31 %", "1.8 %", "31 %".
std::string percentage(double share);

}  // namespace odradek::cli
