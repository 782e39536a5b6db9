// Searches for failures that need a particular timing. Each pattern of faults (space/timings.h)
// gets a few timings, and those that nearly lose data get many more.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/assess/explore/search/sampling.h"
#include "tools/assess/explore/space/classes.h"
#include "tools/assess/explore/space/timings.h"

namespace odradek::cli::explore {

// Our choice: the seeds among which one with the wanted first controller is sought.
inline constexpr std::uint64_t max_candidate_seeds = 256;

struct RaceTiming {
    Pattern pattern;
    std::size_t sample{0};  // For aimed_timing().
};

struct TimingResult {
    std::uint64_t runs{0};
    AcceptedFailures accepted;
    std::string gap;
    // A voter voted without its log, and only the order of the vote requests prevented a loss.
    bool risks_metadata{false};
};

// Receives each broken guarantee, in an order that does not depend on the number of jobs. False
// ends the search.
using TimingVisitor = std::function<bool(RaceTiming const&, Faults const&, kafka::Finding const&)>;

// The indices of one class for each combination of durability settings, the largest first.
std::vector<std::size_t> classes_with_races(std::vector<PartitionClass> const& classes);

TimingResult search_timings(Subject const& reduced, Context const& context,
                            TimingVisitor const& visit, std::uint64_t max_events = UINT64_MAX);

// Whether any timing of the pattern has the symptom.
bool has_race(Pattern const& pattern, kafka::Finding const& symptom, Subject const& reduced,
              Context const& context);

// The index of the server that is the active controller when the faults can begin.
std::optional<std::size_t> initial_controller(Subject const& subject, Context const& context);

// Measures the duration that Aim::ends_when_detected needs in `subject` with the pattern's seed.
// False if no fault is long enough to be detected.
bool calibrate(Pattern& pattern, Subject const& subject, Context const& context);

}  // namespace odradek::cli::explore
