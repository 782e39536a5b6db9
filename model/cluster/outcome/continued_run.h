// The continuation of a run: the same seed, with the load and the faults of one moment kept for
// much longer.
#pragma once

#include <optional>
#include <vector>

#include "model/cluster/deed.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

// Nothing if the scenario alone does not determine the steps until `moment`, or the clients' load.
// Unless `cycle` is zero, the changes of the load in that time before `moment` keep recurring.
std::optional<Scenario> continued_scenario(Scenario scenario, std::vector<Deed> const& steps,
                                           sim::Instant moment, sim::Duration cycle,
                                           sim::Duration duration);

}  // namespace odradek::kafka
