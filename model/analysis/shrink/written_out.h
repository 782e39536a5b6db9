// A run that chance had a hand in, as a scenario that leaves nothing to it: what chaos did, and
// what the timeline drew, becomes steps with a moment and a name. It is the same run, but for the
// events that only decided it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "model/cluster/cluster.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::shrink {

// What conditions of the timeline have brought about several times: a step, as it is written, or
// one for each time, so that each can be left out alone.
enum class Again : std::uint8_t { as_written, each_time };

// What has been done so far, with that seed. Steps that were sure of themselves stay as they were
// written ("when", "leader:orders-0"); what never came is left out.
Scenario written_out(Cluster const& cluster, std::uint64_t seed, Again again = Again::as_written);
// The same for a run on any cluster, from its scenario and its applied actions. `omitted` is an
// index into those.
Scenario written_out(Scenario const& was, std::vector<Deed> const& applied,
                     RequestFaults const& request_faults, std::uint64_t seed,
                     Again again = Again::as_written, std::optional<std::size_t> omitted = {});
// One applied action as a step at its time. `end` ends a fault that was never undone.
Step step_of(Deed const& deed, sim::Instant end);

bool is_random(Selector const& selector);
// Whether an applied action had no effect. `meant` is the action as the scenario declares it.
bool came_to_nothing(Deed const& deed, Action const& meant);

}  // namespace odradek::kafka::shrink
