#include "model/cluster/making/zookeeper_servers.h"

#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/reconfiguration.h"
#include "model/base/config/values.h"
#include "model/cluster/external/initial_state.h"
#include "model/cluster/making/kraft_servers.h"
#include "model/cluster/making/machines.h"
#include "model/cluster/making/qualities.h"
#include "model/cluster/making/workload_clients.h"
#include "model/kafka/log/meta_properties.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/scenario/conditions/needs.h"

namespace odradek::kafka {

namespace {

sim::Duration milliseconds(std::int32_t count) { return sim::Duration{1'000'000} * count; }

zookeeper::Server make_server(ZooKeeperSpec const& spec, std::int32_t index,
                              std::vector<NodeId> const& ensemble)
{
    zookeeper::Server::Config config;
    config.id = index + 1;
    config.ensemble = ensemble;
    config.tick_time = milliseconds(spec.config.tick_time);
    config.init_limit = spec.config.init_limit;
    config.sync_limit = spec.config.sync_limit;
    config.snap_count = spec.config.snap_count;
    config.min_session_timeout = milliseconds(spec.config.min_session_timeout.value_or(0));
    config.max_session_timeout = milliseconds(spec.config.max_session_timeout.value_or(0));
    return zookeeper::Server(std::move(config));
}

zookeeper::Client::Config ensemble_client(BrokerConfig const& config,
                                          std::vector<NodeId> const& ensemble)
{
    zookeeper::Client::Config client;
    client.servers = ensemble;
    client.session_timeout = config.zookeeper_session_timeout;
    client.max_in_flight =
        static_cast<std::int32_t>(config.values().number("zookeeper.max.in.flight.requests"));
    return client;
}

// `quorum` is set during a migration, and lists the KRaft controllers to register with.
Process make_broker(Scenario const& scenario, std::uint64_t seed, BrokerId id,
                    std::vector<NodeId> const& ensemble, BrokerConfigs& configs,
                    Roster const* quorum = nullptr)
{
    Broker::Config config =
        common_broker_config(scenario, id, cluster_id_of(scenario, seed), configs);
    zookeeper::Client::Config client = ensemble_client(*config.broker, ensemble);
    std::optional<KRaftRegistration> kraft;
    if (quorum != nullptr)
        kraft = kraft_registration(scenario, seed, *quorum, config);
    KafkaController controller(id, resolve_controller_config(scenario.run.kafka, config.server),
                               scenario.run.kafka, scenario.protocol);
    return with_listener(scenario, Process(KafkaServer(std::move(client), std::move(controller),
                                                       std::move(config), std::move(kraft))));
}

MigrateDetails const* migration_rollback_of(Scenario const& scenario)
{
    for (Step const& step : scenario.timeline)
        if (auto const* const details = std::get_if<MigrateDetails>(&step.action.with);
            details != nullptr && details->step == MigrationStep::back)
            return details;
    return nullptr;
}

}  // namespace

void add_zookeeper_servers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                           sim::Storage* storage, Roster& roster)
{
    ClusterSpec const& cluster = scenario.cluster;
    std::vector<NodeId> ensemble;
    for (std::int32_t i = 0; i < cluster.zookeeper->count; ++i)
        ensemble.push_back(
            NodeId{static_cast<std::uint16_t>(engine.node_count() + static_cast<std::size_t>(i))});
    for (std::int32_t i = 0; i < cluster.zookeeper->count; ++i) {
        std::string const name = fmt::format("zk-{}", i);
        HostId const host =
            engine.add_host(name, cluster.rack_of_zookeeper(i),
                            disk_quality(scenario, scenario.storage.zookeepers, i), storage);
        roster.add_server(
            engine.add_process(host, name, Process(make_server(*cluster.zookeeper, i, ensemble))),
            {Roster::Role::zookeeper});
    }
    BrokerConfigs configs(scenario.run.kafka);
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i) {
        std::int32_t const id = cluster.brokers.first_id + i;
        std::string const name = fmt::format("broker-{}", id);
        HostId const host = engine.add_host(
            name, cluster.rack_of_broker(id),
            disk_quality(scenario, scenario.storage.brokers, id, cluster.machine_of_broker(id)),
            storage);
        mount_directories(engine.disk(host), scenario, id);
        roster.add_server(
            engine.add_process(host, name,
                               make_broker(scenario, seed, BrokerId{id}, ensemble, configs)),
            {Roster::Role::broker});
    }
    std::int32_t const controllers = kraft_controller_count(scenario);
    if (controllers == 0)
        return;
    zookeeper::Client::Config const client = ensemble_client(
        *configs.resolved(cluster.config_of_broker(cluster.brokers.first_id)), ensemble);
    add_migration_controllers(engine, scenario, seed, client, controllers, storage, roster);
    if (MigrateDetails const* const back = migration_rollback_of(scenario)) {
        std::vector<std::string> deleted{ControllerZNode::path()};
        if (!back->leaves_migration)
            deleted.push_back(MigrationZNode::path());
        roster.set_zookeeper_shell(engine.add_process(
            engine.add_host("zookeeper-shell", "", sim::DiskQuality{}, storage), "zookeeper-shell",
            Process(zookeeper::Shell(client, std::move(deleted)))));
    }
}

Process zookeeper_server(NodeId node, Scenario const& scenario, std::uint64_t seed,
                         Roster const& roster, bool migrating)
{
    BrokerConfigs configs(scenario.run.kafka);
    return make_broker(scenario, seed, roster.broker_id(node), roster.zookeepers(), configs,
                       migrating ? &roster : nullptr);
}

}  // namespace odradek::kafka
