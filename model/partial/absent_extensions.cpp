// Replaces the extensions in a partial build (CONTRIBUTING.md, "Extensions"). The command line
// checks needs_extensions() before a run, so these functions are never called.
#include <cstdlib>

#include "model/causes/share_incidents.h"
#include "model/causes/tiered_incidents.h"
#include "model/client/share_consumer.h"
#include "model/cluster/extension_monitor.h"
#include "model/cluster/making/tiered_storage.h"
#include "model/cluster/replica_moves.h"
#include "model/kafka/broker/share_service_factory.h"
#include "sim/ensure.h"

namespace odradek::kafka {

[[noreturn]] static void absent()
{
    ENSURE(false, "a scenario that needs the extensions runs in a program that has them");
    std::abort();
}

NodeId remote_store_node(Scenario const&) { absent(); }
std::unique_ptr<ExtensionProcess> make_remote_store(Scenario const&) { absent(); }
std::unique_ptr<BrokerService> make_tiered_service(Scenario const&, BrokerConfig const&)
{
    absent();
}
std::unique_ptr<ExtensionMonitor> make_tiered_monitor(Situation const&) { absent(); }

std::unique_ptr<BrokerService> make_share_service() { absent(); }
std::unique_ptr<ExtensionProcess> make_share_consumer(ShareConsumer::Setup) { absent(); }
std::unique_ptr<ExtensionMonitor> make_share_monitor(Situation const&) { absent(); }

std::unique_ptr<BrokerService> make_move_service() { absent(); }
std::unique_ptr<ExtensionMonitor> make_directory_monitor(Situation const&) { absent(); }
void plan_replica_move(Action const&, std::vector<NodeId> const&, Situation const&, sim::Chance&,
                       AdminPlan&)
{
    absent();
}

namespace explain {

std::unique_ptr<TieredIncidents> make_tiered_incidents(Names const&, ProtocolSwitches const&,
                                                       Evidence&)
{
    absent();
}
std::unique_ptr<ShareIncidents> make_share_incidents(Names const&, Scenario const&, Evidence&)
{
    absent();
}

}  // namespace explain

}  // namespace odradek::kafka
