// The continuation of a run: the same seed, with the load and the faults of one moment kept for
// much longer.
//
// Cluster::lasting_backlogs() continues a period of growth for up to 16 further periods. The growth
// was chance if the backlog returns to its initial size after the first of them, or is below its
// size at that moment at some time in the last four.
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
