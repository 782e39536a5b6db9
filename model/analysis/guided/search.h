// Searches for failures of one scenario by adding faults that the run's own events trigger; see
// README.md in this folder.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/result.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::guided {

inline constexpr std::uint64_t default_runs_per_search = 500;

// One run of a search.
struct Trial {
    std::vector<Step> steps;  // Added to the scenario's timeline.
    // The digest and the event numbers differ from those of a run of scenario_of().
    RunResult result;
    bool ended_early{false};  // The run passed, and was ended once the cluster had recovered.
    std::string error;        // An internal error that ended the run; `result` is then empty.
    // The sorted names of the unexpected violations and failed expectations, or the error.
    std::vector<std::string> failures;
};

// The sequence of trials depends only on the scenario and the seed. The first one adds no steps.
// The scenario must not have external clients.
class Search {
public:
    Search(Scenario const& scenario, std::uint64_t seed);
    Search(Search const&) = delete;
    Search& operator=(Search const&) = delete;
    ~Search();

    // Returns nothing if `stop` returns true during the run.
    std::optional<Trial> next(std::function<bool()> const& stop = {});
    std::size_t state_count() const;  // The number of distinct kinds of event seen so far.
    // The events simulated so far, without those that a snapshot saved.
    std::uint64_t event_count() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

// An ordinary scenario that repeats a trial. It has the seed and the steps, and no chaos, variant
// or exhibit. Required violations become allowed ones, and `sometimes` conditions are kept.
Scenario scenario_of(Scenario const& searched, std::uint64_t seed, std::vector<Step> const& steps);

}  // namespace odradek::kafka::guided
