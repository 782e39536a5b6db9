// Attributes an outage to a step of the timeline or to a fault of chaos.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/deed.h"
#include "model/cluster/figures/outages/outage.h"
#include "model/cluster/roster.h"

namespace odradek::kafka {

// The index in `applied` of the latest action that affects the outage's suspects or topic. An
// action that stops a process or a link is preferred to one that slows it down, and that to one
// that has ended. Returns nullopt if no action explains the outage.
std::optional<std::size_t> cause_of_outage(Outage const& outage, std::string const& topic,
                                           std::vector<Deed> const& applied, Roster const& roster);

}  // namespace odradek::kafka
