// The entry points of replica moves and of the results for separate disks. Their code is in the
// `moves` folders, which are built on first use.
#pragma once

#include <memory>
#include <vector>

#include "sim/id.h"
#include "sim/random/chance.h"

namespace odradek::kafka {

class BrokerService;
class ExtensionMonitor;
struct Action;
struct AdminPlan;
struct Situation;

std::unique_ptr<BrokerService> make_move_service();
std::unique_ptr<ExtensionMonitor> make_directory_monitor(Situation const& cluster);
// Adds the requests of a move-replica action.
void plan_replica_move(Action const& action, std::vector<sim::NodeId> const& targets,
                       Situation const& cluster, sim::Chance& chance, AdminPlan& plan);

}  // namespace odradek::kafka
