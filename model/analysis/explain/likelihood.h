// What else could have come of a run: with less done to it; or from a moment on, had it been left
// alone and everything been mended there.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/cluster/deed.h"
#include "model/scenario/scenario.h"
#include "sim/time.h"

namespace odradek::kafka::explain {

struct Odds {
    std::uint32_t tried{0};
    std::uint32_t came{0};  // In how many of them.
};

struct Prospect {
    std::shared_ptr<Scenario const> scenario;  // Without chaos: all that was done is a step.
    std::uint64_t seed{0};
    std::string name;         // Of a law, a bound or an end state that does not hold,
    std::string partition;    // there; empty: wherever.
    std::vector<Deed> deeds;  // What was done until it came to it.
    // Noticed later than that it is another case of it; nothing: it is judged in the end.
    std::optional<sim::Instant> until{};
};

// The scenario of a run with less done to it. Steps that do nothing stay where they are, with their
// names and times, so that nothing else moves.
// Only these steps of the timeline do something:
Scenario with_only(Scenario scenario, std::set<std::uint32_t> const& steps);
// Up to `moment` the same run. From there on nothing is done to the cluster, and what still lasts
// of `deeds`, which were done to it until then, is over: whoever is down starts, cuts heal, disks
// are well.
Scenario left_alone(Scenario scenario, std::vector<Deed> const& deeds, sim::Instant moment);

// When its judge speaks; nothing: not before the run is over.
std::optional<sim::Instant> noticed_at(Prospect const& prospect);

// Does it come to it if only these steps of the timeline do something? `events` receives the run's
// cost.
bool comes_with(Prospect const& prospect, std::set<std::uint32_t> const& steps,
                std::uint64_t* events = nullptr);

// If the cluster is left alone from `moment` on, just before what happened then. Of so many futures
// in which chance begins anew; 0: as chance had it, which is one.
Odds odds_at(Prospect const& prospect, sim::Instant moment, std::uint32_t futures);

}  // namespace odradek::kafka::explain
