// Combinations of faults whose outcome can depend on their timing, and the timings to try.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/assess/explore/space/branches.h"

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
    std::optional<std::size_t> controller;         // The first active one.
    std::vector<std::uint64_t> seeds;              // They elect that controller.
    std::optional<std::uint64_t> critical_seed{};  // It has failed, or nearly failed.

    // Elections and reconnections depend more on the seed than on the timing, so both vary.
    std::uint64_t seed_of(std::size_t sample) const;
};

// Seeds, by the first active controller.
using ControllerSeeds = std::map<std::optional<std::size_t>, std::vector<std::uint64_t>>;

// A state from which a slightly different timing can lose data.
enum class NearMiss : std::uint8_t {
    uninformed_vote,       // A voter without its log votes.
    healthy_replica_left,  // A replica without a fault is in neither the ISR nor the ELR.
};

// Whether the faults leave so few copies that the near miss matters.
bool is_exposed_to(NearMiss miss, Faults const& faults, Replicas const& replicas,
                   FaultSpace const& space);
// Whether the pattern also forces an election while those copies are missing.
bool provokes(NearMiss miss, Pattern const& pattern, Replicas const& replicas,
              FaultSpace const& space);

// Without symmetric ones. In each, one fault destroys data, and all hit copies of the same log: the
// partition's or the metadata's.
std::vector<Pattern> race_patterns(Replicas const& replicas, ControllerSeeds const& seeds,
                                   unsigned max_faults, FaultSpace const& space);

// The voters of the server or rack that has a majority of them lose their disks, if there is one.
std::optional<Fault> loss_of_quorum(FaultSpace const& space);

// Aim::ends_when_detected has this many timings. They lengthen the pattern's measured duration.
// Each delay is 1.5 times the previous one, so they reach from 2 ms to about 2 s.
inline constexpr std::size_t detection_timings = 18;

Faults aimed_timing(Pattern const& pattern, std::size_t sample, sim::Instant start,
                    FaultSpace const& space);

// Uniform starts and durations that do not depend on the given ones.
Faults random_timing(Faults faults, std::size_t sample, sim::Instant start,
                     FaultSpace const& space);
std::string random_timing_text();

}  // namespace odradek::cli::explore
