// A short search for broken guarantees that need a particular timing, for use by other commands.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/findings/finding.h"
#include "model/scenario/scenario.h"
#include "tools/assess/findings/recurrence.h"
#include "tools/cli/runner/runs/campaign_runner.h"

namespace odradek::cli::explore {

struct Race {
    kafka::Finding violation;  // Its invariant, its partition and its main cause.
    // The full scenario with the faults and the seed; `run` repeats it. If the budget ends before
    // the full scenario fails, this is the reduced one.
    kafka::Scenario scenario;
    Recurrence recurrence;
    // The same random timings, with the user's scenario after a change of its settings, replication
    // factors or racks. `runs` fixes their number. Throws Stopped.
    std::function<Recurrence(kafka::Scenario const& changed, std::optional<unsigned> runs)>
        recurrence_in;
};

struct Races {
    std::vector<Race> found;  // One for each cause that `expect.allow` does not accept.
    std::uint64_t runs{0};
    std::vector<std::string> gaps;  // The reasons why the search is incomplete.
    std::string reduction;          // One short sentence.
};

// Combines up to two faults, within a fixed number of events. Prints nothing, and ignores the
// scenario's timeline, chaos and bounds. The result does not depend on the number of jobs.
// Throws Stopped.
Races find_races(kafka::Scenario const& scenario, std::shared_ptr<CampaignRunner> runner);

}  // namespace odradek::cli::explore
