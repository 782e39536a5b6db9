// The processes of a cluster, each on its host, and the network between them, as a scenario has
// them.
#pragma once

#include <cstdint>

#include "model/base/process/names.h"
#include "model/cluster/situation.h"

namespace odradek::sim {
class Storage;
}  // namespace odradek::sim

namespace odradek::kafka {

// Nobody runs yet. They know each other by name.
Roster populate(Engine& engine, Names& names, Scenario const& scenario, std::uint64_t seed,
                sim::Storage* storage);
void connect_links(Engine& engine, Situation const& cluster);
void set_idle_timeouts(Engine& engine, Situation const& cluster);

}  // namespace odradek::kafka
