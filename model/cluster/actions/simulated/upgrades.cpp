#include "model/cluster/actions/simulated/upgrades.h"

#include "model/cluster/actions/simulated/strimzi_roller.h"
#include "model/cluster/making/kraft_servers.h"
#include "model/cluster/making/zookeeper_servers.h"
#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka {

void SimulatedUpgrades::upgrade(NodeId server, KafkaVersion version)
{
    context_.engine.install(
        server, kraft_server(server, version, cluster_.scenario, seed_, cluster_.roster));
}

bool SimulatedUpgrades::is_ready(NodeId server, Offset metadata)
{
    if (auto const* const member = cluster_.engine.process(server).as<zookeeper::Server>())
        return cluster_.engine.running(server) && member->serves();
    MetadataImage const* const known = cluster_.engine.process(server).image();
    return cluster_.engine.running(server) && known != nullptr &&
           (!is_in_kraft_mode(server) || known->end_offset() >= metadata);
}

bool SimulatedUpgrades::select_next(Restarts::Round& round)
{
    return StrimziRoller{context_, states_, round}.select_next();
}

bool SimulatedUpgrades::await_readiness(Restarts::Round& round)
{
    return StrimziRoller{context_, states_, round}.await_readiness();
}

void SimulatedUpgrades::restarted(NodeId server, Restarts::Round const& round, Verb verb)
{
    auto const next = round.left.empty() ? std::nullopt : std::optional{round.left.front()};
    if (round.migrates != MigrationStep::controllers &&
        round.details.policy == RestartPolicy::in_sync)
        context_.trace(std::string{to_string(verb)},
                       words::BackInSync{server, round.details.kafka, next});
}

void SimulatedUpgrades::all_restarted(Verb verb, sim::Duration took)
{
    availability_.done(std::string{to_string(verb)}, took);
}

bool SimulatedUpgrades::is_in_kraft_mode(NodeId broker)
{
    return cluster_.engine.process(broker).as<KafkaServer>() == nullptr;
}

bool SimulatedUpgrades::has_zookeeper_controller(NodeId broker)
{
    Broker const* const role = cluster_.engine.process(broker).as<Broker>();
    return role != nullptr && !role->has_kraft_controller();
}

void SimulatedUpgrades::reconfigure(NodeId server, MigrationStep phase)
{
    Scenario const& scenario = cluster_.scenario;
    if (phase == MigrationStep::kraft || phase == MigrationStep::finalize)
        context_.engine.install(server, migrated_server(server, scenario, seed_, cluster_.roster));
    else if (phase != MigrationStep::controllers)  // Controllers are created ready to migrate.
        context_.engine.install(server, zookeeper_server(server, scenario, seed_, cluster_.roster,
                                                         phase == MigrationStep::brokers));
}

// An operator checks /controller first, and leaves it alone if a broker owns it.
static bool quorum_has_controller(Situation const& cluster)
{
    for (NodeId const node : cluster.roster.zookeepers()) {
        auto const& server = *cluster.engine.process(node).as<zookeeper::Server>();
        zookeeper::Znode const* const found = server.tree().find(ControllerZNode::path());
        if (cluster.engine.running(node) && server.leads())
            return found != nullptr &&
                   read<ControllerZNode>(found->data).kraft_controller_epoch != no_epoch;
    }
    return true;
}

void SimulatedUpgrades::delete_znodes(MigrateDetails const& /*details*/)
{
    // The shell process was created with the paths to delete.
    if (quorum_has_controller(cluster_))
        lifecycle_.start(*cluster_.roster.zookeeper_shell());
}

}  // namespace odradek::kafka
