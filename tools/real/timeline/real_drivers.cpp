#include "tools/real/timeline/real_drivers.h"

#include <nlohmann/json.hpp>

namespace odradek::cli {

bool RealProcessDriver::is_running(kafka::NodeId node)
{
    return is_client(node) ? running_clients_.contains(node) : actors_.is_running(cast_.name(node));
}

void RealProcessDriver::start_client(kafka::Roster::Client const& client)
{
    kafka::Situation const& layout = cast_.situation();
    running_clients_.insert(client.node);
    layout.roster.for_each_of(client.workload, [&](auto const& member, std::int32_t number) {
        if (member.node == client.node)
            actors_.order(start_order(layout.scenario, layout.workload(client), number), {});
    });
}

void RealProcessDriver::start(kafka::NodeId node)
{
    if (auto const client = cast_.roster().client_number(node))
        start_client(cast_.roster().plans()[*client]);
    else
        actors_.start(cast_.name(node), std::exchange(upgrades_[node], std::nullopt));
    watches_.see({kafka::WorldEvent::Kind::process_started, cast_.name(node),
                  cast_.roster().broker_id(node)});
}

Actors::Answer RealProcessDriver::on_exit(kafka::NodeId client)
{
    return [this, client](nlohmann::json const&) { running_clients_.erase(client); };
}

bool RealProcessDriver::kill(kafka::NodeId node)
{
    if (!is_running(node))
        return false;
    states_[node].stopping = true;
    if (is_client(node))
        actors_.kill_client(cast_.name(node), on_exit(node));
    else
        actors_.crash(cast_.name(node));
    return true;
}

void RealProcessDriver::crash(kafka::NodeId node)
{
    if (kill(node))
        watches_.see({kafka::WorldEvent::Kind::process_crashed, cast_.name(node),
                      cast_.roster().broker_id(node)});
}

void RealProcessDriver::shut_down(kafka::NodeId node)
{
    if (states_[node].stopping)
        return;
    if (is_client(node))
        actors_.order(stop_order(cast_.name(node)), on_exit(node));
    else
        actors_.shut_down(cast_.name(node));
}

void RealProcessDriver::pause(kafka::NodeId node)
{
    if (paused_.insert(node).second)
        actors_.pause(cast_.name(node));
}

void RealProcessDriver::pause_ended(kafka::NodeId node)
{
    if (states_[node].pauses == 0 && paused_.erase(node) != 0)
        actors_.resume(cast_.name(node));
}

void RealProcessDriver::send(kafka::NodeId client, kafka::Order command)
{
    std::string const& name = cast_.name(client);
    if (auto const* work = std::get_if<kafka::ConsumerOrder>(&command))
        actors_.order(work->seek ? seek_order(name, *work->seek) : set_order(name, *work), {});
    else
        actors_.order(set_order(name, std::get<std::optional<kafka::Rate>>(command)), {});
}

void RealUpgrades::restarted(kafka::NodeId server, kafka::Restarts::Round const& round,
                             kafka::Verb /*verb*/)
{
    std::string const& name = cast_.name(server);
    if (round.migrates)
        actors_.is_back(name);
    trace_(name + (actors_.is_running(name) ? " is back in sync" : " has stopped") +
           (round.left.empty() ? "" : "; the next server is " + cast_.name(round.left.front())));
}

bool RealUpgrades::has_zookeeper_controller(kafka::NodeId /*broker*/)
{
    auto const controller = cast_.controller(metadata_.controller());
    return controller && cast_.roster().is_broker(*controller);
}

void RealUpgrades::reconfigure(kafka::NodeId server, kafka::MigrationStep phase)
{
    using kafka::MigrationStep;
    bool const kraft = phase == MigrationStep::kraft || phase == MigrationStep::finalize;
    in_kraft_mode_[server] = kraft;
    actors_.migrate(cast_.name(server), kraft                          ? MetadataFrom::log
                                        : phase == MigrationStep::back ? MetadataFrom::zookeeper
                                                                       : MetadataFrom::both);
}

void RealUpgrades::delete_znodes(kafka::MigrateDetails const& details)
{
    std::vector<std::string> znodes{"/controller"};
    if (!details.leaves_migration)
        znodes.emplace_back("/migration");
    actors_.delete_znodes(znodes);
}

}  // namespace odradek::cli
