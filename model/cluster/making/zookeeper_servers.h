// The servers of a cluster that keeps its metadata in ZooKeeper: the ensemble, and brokers, one of
// which is the controller.
#pragma once

#include <cstdint>

#include "model/cluster/roster.h"
#include "model/scenario/scenario.h"

namespace odradek::sim {
class Storage;
}  // namespace odradek::sim

namespace odradek::kafka {

class Process;

// Each on its host. Nobody runs yet.
void add_zookeeper_servers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                           sim::Storage* storage, Roster& roster);
// How many KRaft controllers a step of the timeline will start beside them (KIP-866).
std::int32_t controllers_to_come(Scenario const& scenario);
// A broker in ZooKeeper mode, for the files of the one before. `migrating`: it knows of them.
Process zookeeper_server(NodeId node, Scenario const& scenario, std::uint64_t seed,
                         Roster const& roster, bool migrating);

}  // namespace odradek::kafka
