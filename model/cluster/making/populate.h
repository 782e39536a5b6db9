// Creates a scenario's processes, hosts and network links.
#pragma once

#include <cstdint>

#include "model/base/process/names.h"
#include "model/cluster/situation.h"

namespace odradek::sim {
class Storage;
}  // namespace odradek::sim

namespace odradek::kafka {

// Adds the processes and registers their names, without starting them.
Roster populate(Engine& engine, Names& names, Scenario const& scenario, std::uint64_t seed,
                sim::Storage* storage);
void connect_links(Engine& engine, Situation const& cluster);
void set_idle_timeouts(Engine& engine, Situation const& cluster);

}  // namespace odradek::kafka
