// How often a finding recurs, and when it counts as rare.
#pragma once

#include <string>

namespace odradek::cli {

// Our choice: a finding is rare below 1 hit in this many runs. No cluster is free of Kafka's own
// races, so a gate that failed for all of them could never pass.
inline constexpr unsigned rare_one_in = 100;
// In this many runs, that rate gives two hits. So a single hit is rare, and two are not.
inline constexpr unsigned runs_for_rarity = 2 * rare_one_in;

// No runs: the measurement was stopped or inconclusive.
struct Recurrence {
    unsigned hits{0};
    unsigned runs{0};

    bool is_rare() const { return runs >= runs_for_rarity && hits * rare_one_in < runs; }
    bool is_frequent() const { return 2 * hits >= runs; }  // In at least half of the runs.
};

std::string share_text(Recurrence const& found);  // "3 of 12", or "none of 12"
// "3 of 200 random timings", "too rare for 200 random timings", or "not measured"
std::string timings_text(Recurrence const& found);

}  // namespace odradek::cli
