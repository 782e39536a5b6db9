// Combinations of faults whose outcome can depend on their timing, and the timings to try.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/explore/space/branches.h"

namespace odradek::cli::explore {

// The timing of the last fault. Any earlier faults begin and end together.
enum class Aim : std::uint8_t {
    anywhere,
    ends_when_detected,  // Its server returns just when the cluster notices the failure.
    ends_with_others,
    begins_after_others,
};

// Faults without their times.
struct Pattern {
    Faults faults;
    Aim aim{};
    std::uint64_t seed{0};
    std::optional<std::size_t> controller;  // The active one with that seed.
};

// One seed for each server that can be the first active controller.
using ControllerSeeds = std::map<std::optional<std::size_t>, std::uint64_t>;

// Without symmetric ones. In each, one fault destroys data, and all hit copies of the same log: the
// partition's or the metadata's.
std::vector<Pattern> race_patterns(Replicas const& replicas, ControllerSeeds const& seeds,
                                   unsigned max_faults, FaultSpace const& space);

// The voters of the server or rack that has a majority of them lose their disks, if there is one.
std::optional<Fault> loss_of_quorum(FaultSpace const& space);
bool hits_quorum_majority(Faults const& faults, FaultSpace const& space);

// Aim::ends_when_detected has this many timings. They lengthen the pattern's measured duration.
inline constexpr std::size_t detection_timings = 18;

Faults aimed_timing(Pattern const& pattern, std::size_t sample, sim::Instant start,
                    FaultSpace const& space);

// Uniform starts and durations that do not depend on the given ones.
Faults random_timing(Faults faults, std::size_t sample, sim::Instant start,
                     FaultSpace const& space);
std::string random_timing_text();

}  // namespace odradek::cli::explore
