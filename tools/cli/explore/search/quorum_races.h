// Faults after which an election decides whether the metadata survives. The outcome of an election
// is random, so one run proves little: these faults are run with many seeds and timings.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/cli/explore/search/exploration.h"

namespace odradek::cli::explore {

struct RaceResult {
    Coverage coverage;
    std::optional<Symptom> failure;
    std::uint64_t seed{0};  // Of the last run.
    Faults faults;          // Of the last run.
    // In some run, a voter voted after losing its log. If nothing failed, only the order of the
    // vote requests prevented a loss.
    bool is_hazardous{false};
};

// Runs the faults with one seed and timing after another, until one fails or loses metadata.
RaceResult run_race(Subject const& reduced, Faults const& faults, Context const& context);

// Adds to `all.gaps`, which rules out a pass, if a single fault can destroy the quorum.
void check_quorum_placement(Exploration& all);

// Builds faults that leave a majority of the voters without committed metadata: they lag or lose
// their disks. Empty if the selected faults cannot do that.
Faults quorum_race(FaultSpace const& space, unsigned max_faults, sim::Instant start);

// Runs those faults, and adds a failure to the findings. Does nothing if the search has already
// failed, except with --keep-going.
void search_quorum_races(Exploration& all);

}  // namespace odradek::cli::explore
