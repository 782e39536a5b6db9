// What some runs say of all that there could be.
#pragma once

#include <cstdint>
#include <string>

namespace odradek::cli {

struct Interval {
    double low{0};
    double high{1};
};

// Where a share lies, with a confidence of 95 %, when so many of the runs have had it: exact, as
// Clopper and Pearson have it, so also where it was none or all of them.
Interval interval_of(std::uint64_t hits, std::uint64_t runs);

// "none: below 1.8 %", "31 % (25-38)", "all: above 98 %".
std::string share_words(std::uint64_t hits, std::uint64_t runs);

// As precise as a reader needs it: "0.31 %", "1.8 %", "31 %".
std::string percentage(double share);

}  // namespace odradek::cli
