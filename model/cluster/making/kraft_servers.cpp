#include "model/cluster/making/kraft_servers.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/reconfiguration.h"
#include "model/base/external/setup.h"
#include "model/base/protocol/remote_log_metadata.h"
#include "model/cluster/external/initial_state.h"
#include "model/cluster/making/machines.h"
#include "model/cluster/making/qualities.h"
#include "model/cluster/making/workload_clients.h"
#include "model/kafka/broker/moves/move_service.h"
#include "model/kafka/broker/share_service_factory.h"
#include "model/kafka/broker/tiered/remote_log_manager.h"
#include "model/kafka/log/meta_properties.h"
#include "model/kafka/metadata/supported_features.h"
#include "model/scenario/extensions.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

// The addresses of all controllers, and the initial voters.
struct QuorumPlan {
    std::string cluster_id;
    std::int16_t kraft_version{0};
    std::vector<Voter> voters;
    std::vector<NodeId> controllers;
};

// Metadata log directories have distinct IDs since kraft.version 1 (KIP-853).
DirectoryId directory_of(QuorumPlan const& quorum, NodeId node)
{
    return quorum.kraft_version == 0 ? migrating_directory
                                     : new_directory_id(quorum.cluster_id, node, 1);
}

// The node.id of a controller. Dedicated ones start at 3000; a combined one has its broker's ID.
BrokerId controller_id(Scenario const& scenario, std::int32_t index)
{
    ClusterSpec const& cluster = scenario.cluster;
    return BrokerId{
        (cluster.controllers.combined ? cluster.brokers.first_id : first_controller_id) + index};
}

// The controllers get consecutive NodeIds, starting at `first`.
QuorumPlan plan_quorum(Scenario const& scenario, std::uint64_t seed, NodeId first)
{
    ClusterSpec const& cluster = scenario.cluster;
    QuorumPlan plan;
    plan.cluster_id = cluster_id_of(scenario, seed);
    auto const version = cluster.features.find("kraft.version");
    plan.kraft_version = version != cluster.features.end() && version->second == "1" ? 1 : 0;
    for (std::int32_t i = 0; i < cluster.controllers.count; ++i) {
        NodeId const node{static_cast<std::uint16_t>(first.value + i)};
        plan.controllers.push_back(node);
        Voter voter;
        voter.key = {controller_id(scenario, i), directory_of(plan, node)};
        voter.node = node;
        if (i < cluster.controllers.initial_voters.value_or(cluster.controllers.count))
            plan.voters.push_back(voter);
    }
    return plan;
}

RaftConfig raft_config(Scenario const& scenario, BrokerId id, NodeId node, ConfigMap const& server,
                       QuorumPlan const& quorum, bool voter_capable)
{
    QuorumConfig const keys = resolve_quorum_config(scenario.run.kafka, server);
    RaftConfig config;
    config.self = {id, directory_of(quorum, node)};
    config.cluster_id = quorum.cluster_id;
    std::string const& folder = keys.metadata_log_dir;
    config.directory = folder.empty() ? folder : folder + "/";
    config.voter_capable = voter_capable;
    config.auto_join = keys.controller_quorum_auto_join_enable;
    config.kraft_version = quorum.kraft_version;
    bool const votes = std::any_of(quorum.voters.begin(), quorum.voters.end(),
                                   [&](Voter const& voter) { return voter.key.id == id; });
    if (quorum.kraft_version == 0 || votes)
        config.voters = quorum.voters;
    if (quorum.kraft_version != 0)
        config.bootstrap_servers = quorum.controllers;
    config.election_timeout = keys.controller_quorum_election_timeout;
    config.fetch_timeout = keys.controller_quorum_fetch_timeout;
    config.election_backoff_max = keys.controller_quorum_election_backoff_max;
    config.append_linger = keys.controller_quorum_append_linger;
    config.request_timeout = keys.controller_quorum_request_timeout;
    config.retry_backoff = keys.controller_quorum_retry_backoff;
    config.fetch_max_bytes = keys.fetch_max_bytes;
    config.fetch_snapshot_max_bytes = keys.fetch_snapshot_max_bytes;
    config.bytes_between_snapshots =
        static_cast<std::uint64_t>(keys.metadata_log_max_record_bytes_between_snapshots);
    config.snapshot_interval = keys.metadata_log_max_snapshot_interval;
    config.segment_bytes = static_cast<std::uint64_t>(keys.metadata_log_segment_bytes);
    config.segment_age = keys.metadata_log_segment;
    config.retention_bytes = keys.metadata_max_retention_bytes;
    config.retention_age = keys.metadata_max_retention;
    config.version = scenario.run.kafka;
    config.switches = scenario.protocol;
    return config;
}

Controller make_controller_role(Scenario const& scenario, BrokerId id, ConfigMap const& server,
                                bool zookeeper_migration = false)
{
    ControllerConfig const config = resolve_controller_config(scenario.run.kafka, server);
    ControllerOptions options;
    options.zookeeper_migration = zookeeper_migration;
    options.unclean_election_interval = config.unclean_leader_election_interval;
    options.features = feature_levels(scenario.run.kafka, scenario.cluster.features);
    MetadataVersion const metadata{options.features[std::string(metadata_version_feature)]};
    for (SupportedFeature const& known : supported_features(scenario.run.kafka))
        if (std::int16_t const level = default_feature_level(metadata, known.name);
            level > 0 && known.name != kraft_version_feature)
            options.features.emplace(known.name, level);
    if (config.auto_leader_rebalance_enable)
        options.leader_imbalance_check_interval = config.leader_imbalance_check_interval;
    if (InitialState const* const restored = initial_state_of(scenario))
        options.restored_records = restored->metadata_records();
    return Controller(id, config, scenario.run.kafka, std::move(options), scenario.protocol);
}

// `zookeeper` is set for a controller that migrates the cluster from ZooKeeper (KIP-866).
Process make_controller(Scenario const& scenario, std::int32_t index, QuorumPlan const& quorum,
                        std::optional<zookeeper::Client::Config> zookeeper = std::nullopt)
{
    BrokerId const id = controller_id(scenario, index);
    ConfigMap const server = scenario.cluster.config_of_controller(index);
    return Process(KafkaRaftServer(
        RaftClient(raft_config(scenario, id, quorum.controllers[static_cast<std::size_t>(index)],
                               server, quorum, true)),
        make_controller_role(scenario, id, server, zookeeper.has_value()), std::nullopt,
        zookeeper
            ? std::optional<KRaftMigrationDriver>{std::in_place, id, *zookeeper, scenario.protocol}
            : std::nullopt));
}

// Creates a combined node if a controller index is given.
Process make_broker(Scenario const& scenario, BrokerId id, QuorumPlan const& quorum,
                    BrokerConfigs& configs, std::optional<std::int32_t> controller)
{
    Broker::Config config = common_broker_config(scenario, id, quorum.cluster_id, configs);
    config.combined = controller.has_value();
    if (config.broker->remote_log_storage_system_enable) {
        bool const creates_topic =
            std::ranges::count(scenario.topics, remote_log_metadata_topic_name, &Topic::name) == 0;
        config.services.emplace_back(std::make_unique<tiered::RemoteLogManager>(
            remote_store_node(scenario), *config.broker, creates_topic));
    }
    if (hosts_share_groups(scenario))
        config.services.emplace_back(make_share_service());
    // A combined controller shares the broker's configuration.
    ConfigMap const server = config.server;
    NodeId const node = controller ? quorum.controllers[static_cast<std::size_t>(*controller)]
                                   : NodeId{static_cast<std::uint16_t>(id.value)};
    std::optional<Controller> controller_role;
    if (controller)
        controller_role = make_controller_role(scenario, id, server);
    return with_listener(
        scenario, Process(KafkaRaftServer(RaftClient(raft_config(scenario, id, node, server, quorum,
                                                                 controller.has_value())),
                                          std::move(controller_role), Broker(std::move(config)))));
}

// Copies the scenario with another Kafka version and that version's protocol switches. Keeps the
// scenario's switch overrides and initial feature levels.
Scenario with_kafka(Scenario const& scenario, KafkaVersion version)
{
    Scenario copy = scenario;
    copy.run.kafka = version;
    ProtocolSwitches const defaults = default_switches(scenario.run.kafka);
    copy.protocol = default_switches(version);
    for (Switch const& protocol_switch : all_switches())
        if (std::size_t const value = protocol_switch.get(scenario.protocol);
            value != protocol_switch.get(defaults))
            protocol_switch.set(copy.protocol, value);
    for (auto const& [name, level] : feature_levels(scenario.run.kafka, scenario.cluster.features))
        copy.cluster.features[name] = name == metadata_version_feature
                                          ? to_string(MetadataVersion{level})
                                          : std::to_string(level);
    return copy;
}

void add_controllers(Engine& engine, Scenario const& scenario, QuorumPlan const& quorum,
                     sim::Storage* storage, Roster& roster,
                     std::optional<zookeeper::Client::Config> const& zookeeper)
{
    for (std::int32_t i = 0; i < scenario.cluster.controllers.count; ++i) {
        std::string const name = fmt::format("controller-{}", i);
        HostId const host = engine.add_host(name, scenario.cluster.rack_of_controller(i),
                                            disk_quality(scenario, scenario.storage.controllers, i,
                                                         scenario.cluster.machine_of_controller(i)),
                                            storage);
        roster.add_server(
            engine.add_process(host, name, make_controller(scenario, i, quorum, zookeeper)),
            {Roster::Role::controller});
    }
}

// Copies the scenario as a KRaft cluster with that many controllers.
Scenario in_kraft_mode(Scenario const& scenario, std::int32_t controllers)
{
    Scenario copy = scenario;
    copy.cluster.controllers.mode = ControllerMode::kraft;
    copy.cluster.controllers.count = controllers;
    return copy;
}

// The target quorum of a migration. Its controllers must already be in the roster.
QuorumPlan migration_quorum_plan(Scenario const& scenario, std::uint64_t seed, Roster const& roster)
{
    return plan_quorum(
        in_kraft_mode(scenario, static_cast<std::int32_t>(roster.controllers().size())), seed,
        roster.controllers().front());
}

}  // namespace

Broker::Config common_broker_config(Scenario const& scenario, BrokerId id, std::string cluster_id,
                                    BrokerConfigs& configs)
{
    Broker::Config config;
    config.id = id;
    config.cluster = std::move(cluster_id);
    config.rack = scenario.cluster.rack_of_broker(id.value);
    config.version = scenario.run.kafka;
    config.server = without_dynamic_only(scenario.cluster.config_of_broker(id.value));
    config.broker = with_limits(configs.resolved(config.server), scenario,
                                scenario.cluster.machine_of_broker(id.value));
    config.switches = scenario.protocol;
    config.clients = client_directory(scenario);
    config.prefetches_producer_ids =
        scenario.external && scenario.external->prefetches_producer_ids;
    if (tracks_log_directories(scenario))
        config.services.emplace_back(std::make_unique<moves::MoveService>());
    return config;
}

Process with_listener(Scenario const& scenario, Process broker)
{
    if (scenario.external)
        broker.set_listener(scenario.external->make_listener());
    return broker;
}

NodeId remote_store_node(Scenario const& scenario)
{
    ClusterSpec const& cluster = scenario.cluster;
    std::int32_t nodes =
        cluster.brokers.count + (cluster.controllers.combined ? 0 : cluster.controllers.count);
    for (Workload const& workload : scenario.workloads)
        nodes += workload.is_scripted ? 0 : workload.count + workload.later;
    return NodeId{static_cast<std::uint16_t>(nodes + 1)};
}

void add_kraft_servers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                       sim::Storage* storage, Roster& roster)
{
    using Role = Roster::Role;
    ClusterSpec const& cluster = scenario.cluster;
    bool const combined = cluster.controllers.combined;
    QuorumPlan const quorum =
        plan_quorum(scenario, seed, NodeId{static_cast<std::uint16_t>(engine.node_count())});
    if (!combined)
        add_controllers(engine, scenario, quorum, storage, roster, std::nullopt);
    BrokerConfigs configs(scenario.run.kafka);
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i) {
        std::int32_t const id = cluster.brokers.first_id + i;
        std::string const name = fmt::format("broker-{}", id);
        HostId const host = engine.add_host(
            name, cluster.rack_of_broker(id),
            disk_quality(scenario, scenario.storage.brokers, id, cluster.machine_of_broker(id)),
            storage);
        mount_directories(engine.disk(host), scenario, id);
        bool const has_controller = combined && i < cluster.controllers.count;
        NodeId const node =
            engine.add_process(host, name,
                               make_broker(scenario, BrokerId{id}, quorum, configs,
                                           has_controller ? std::optional{i} : std::nullopt));
        if (has_controller)
            roster.add_server(node, {Role::controller, Role::broker});
        else
            roster.add_server(node, {Role::broker});
    }
    ENSURE(roster.controllers() == quorum.controllers,
           "the controllers' node ids match the voter list");
}

Process kraft_server(NodeId node, KafkaVersion version, Scenario const& scenario,
                     std::uint64_t seed, Roster const& roster)
{
    Scenario const copy = with_kafka(scenario, version);
    std::vector<NodeId> const& controllers = roster.controllers();
    QuorumPlan const quorum = plan_quorum(copy, seed, controllers.front());
    std::optional<std::int32_t> controller;
    if (auto const at = std::find(controllers.begin(), controllers.end(), node);
        at != controllers.end())
        controller = static_cast<std::int32_t>(at - controllers.begin());
    BrokerConfigs configs(version);
    BrokerId const id = roster.broker_id(node);
    return id == no_broker ? make_controller(copy, controller.value(), quorum)
                           : make_broker(copy, id, quorum, configs, controller);
}

// -- Migration from ZooKeeper ---------------------------------------------------------------------

void add_migration_controllers(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                               zookeeper::Client::Config const& zookeeper, std::int32_t count,
                               sim::Storage* storage, Roster& roster)
{
    Scenario const copy = in_kraft_mode(scenario, count);
    QuorumPlan const quorum =
        plan_quorum(copy, seed, NodeId{static_cast<std::uint16_t>(engine.node_count())});
    add_controllers(engine, copy, quorum, storage, roster, zookeeper);
}

KRaftRegistration kraft_registration(Scenario const& scenario, std::uint64_t seed,
                                     Roster const& roster, Broker::Config const& broker)
{
    BrokerLifecycle::Config lifecycle = lifecycle_config(broker);
    lifecycle.migrating_zk_broker = true;
    return KRaftRegistration(
        RaftClient(raft_config(scenario, broker.id,
                               NodeId{static_cast<std::uint16_t>(broker.id.value)}, broker.server,
                               migration_quorum_plan(scenario, seed, roster), false)),
        std::move(lifecycle));
}

Process migrated_server(NodeId node, Scenario const& scenario, std::uint64_t seed,
                        Roster const& roster)
{
    auto const count = static_cast<std::int32_t>(roster.controllers().size());
    return kraft_server(node, scenario.run.kafka, in_kraft_mode(scenario, count), seed, roster);
}

}  // namespace odradek::kafka
