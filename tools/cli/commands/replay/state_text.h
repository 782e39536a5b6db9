// The answers of `show`. They format a simulation's View, and add the internals that it leaves out.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/commands/replay/checkpoints.h"

namespace odradek::cli {

// `what` is empty, a kind with an optional name, or a name alone. Throws a UserError if there is no
// such thing.
std::string state_text(SimulationState const& simulation, std::string const& what);
std::vector<std::string_view> kinds_of_state();

// The events of the condition language that the cluster's last event is, with their fields.
// With a `condition`, only those that it matches.
std::string named_events_text(SimulationState const& simulation, std::size_t most,
                              kafka::Condition const* condition = nullptr);
std::string violation_text(kafka::check::Violation const& violation);

}  // namespace odradek::cli
