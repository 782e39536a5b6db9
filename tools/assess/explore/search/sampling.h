// Runs a reduced scenario with many timings of faults, and measures how often a failure recurs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/assess/explore/search/trial.h"
#include "tools/assess/findings/recurrence.h"

namespace odradek::cli::explore {

struct Sample {
    Faults faults;
    std::uint64_t seed{0};

    kafka::Findings symptoms{};
    AcceptedFailures accepted{};
    std::string gap{};
    std::set<NearMiss> near_misses{};
    std::set<NearMiss> losses{};  // The near misses that ended in a loss, even an accepted one.
    std::uint64_t events{0};
};

// Runs the faults and seeds of `samples` in parallel, and visits the results in their order. False
// if the visitor has ended that.
bool run_samples(Subject const& reduced, std::vector<Sample> samples, Context const& context,
                 std::function<bool(std::size_t, Sample const&)> const& visit);

// Counts the runs with random seeds and timings that have the symptom. Without `runs`, it stops
// early if the symptom is frequent, or is no failure.
Recurrence measure_recurrence(kafka::Finding const& symptom, Faults const& faults, Subject reduced,
                              Context const& context, std::optional<unsigned> runs = {});

}  // namespace odradek::cli::explore
