// Creates the servers of a cluster in ZooKeeper mode: the ensemble and the brokers, one of which
// becomes the controller.
#pragma once

#include <cstdint>

#include "model/cluster/roster.h"
#include "model/scenario/scenario.h"

namespace odradek::sim {
class Storage;
}  // namespace odradek::sim

namespace odradek::kafka {

class Process;

// Adds each server and its host, without starting it.
void add_zookeeper_servers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                           sim::Storage* storage, Roster& roster);
// Creates the ZooKeeper-mode replacement for a broker, with the same files. If `migrating`, it also
// registers with the KRaft controllers.
Process zookeeper_server(NodeId node, Scenario const& scenario, std::uint64_t seed,
                         Roster const& roster, bool migrating);

}  // namespace odradek::kafka
