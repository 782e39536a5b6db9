#include "model/cluster/making/populate.h"

#include "model/base/config/values.h"
#include "model/cluster/making/kraft_servers.h"
#include "model/cluster/making/machines.h"
#include "model/cluster/making/qualities.h"
#include "model/cluster/making/stored_topics.h"
#include "model/cluster/making/workload_clients.h"
#include "model/cluster/making/zookeeper_servers.h"
#include "model/cluster/process_names.h"
#include "model/cluster/steps/selection.h"
#include "model/kafka/tiered/remote_store.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

// Maps every NodeId, and each server's node.id, to the process name.
static std::shared_ptr<sim::Who const> make_process_names(Engine const& engine,
                                                          Roster const& roster)
{
    auto names = std::make_shared<ProcessNames>();
    for (std::size_t i = 0; i < engine.node_count(); ++i)
        names->add(engine.name_of_node(NodeId{static_cast<std::uint16_t>(i)}));
    for (NodeId const node : roster.brokers())
        names->add_server(roster.broker_id(node), node);
    for (NodeId const node : roster.controllers())
        names->add_server(engine.process(node).as<RaftClient>()->key().id, node);
    return names;
}

Roster populate(Engine& engine, Names& names, Scenario const& scenario, std::uint64_t seed,
                sim::Storage* storage)
{
    Roster roster(BrokerId{scenario.cluster.brokers.first_id});
    if (scenario.cluster.zookeeper)
        add_zookeeper_servers(engine, scenario, seed, storage, roster);
    else
        add_kraft_servers(engine, scenario, seed, storage, roster);
    add_clients(engine, names, scenario, storage, roster);
    if (uses_tiered_storage(scenario)) {
        HostId const host = engine.add_host("remote-store", "", {}, storage);
        NodeId const store = engine.add_process(
            host, "remote-store",
            Process(std::make_unique<tiered::RemoteStore>(scenario.cluster.remote_store)));
        ENSURE(store == remote_store_node(scenario), "the remote store follows the admin client");
        roster.set_remote_store(store);
        engine.start(store);
    }
    add_scripted_clients(engine, names, scenario, storage, roster);
    write_stored_topics(engine, scenario, roster, storage);
    assign_machines(engine, scenario, seed, roster);
    engine.introduce(make_process_names(engine, roster));
    return roster;
}

// With external clients, connections.max.idle.ms applies only if the scenario sets it, so that
// their recordings replay as they were made.
static void set_idle_timeout(NodeId server, ConfigMap const& config, Scenario const& scenario,
                             sim::Network& network)
{
    constexpr std::string_view key = "connections.max.idle.ms";
    ConfigValues const values{scenario.run.kafka, Scope::broker, config};
    if (sim::Duration const timeout = values[key].time();
        timeout < scenario.run.duration + scenario.run.settle &&
        (values.is_set(key) || !scenario.has_external_workload()))
        network.set_idle_timeout(server, timeout);
}

void set_idle_timeouts(Engine& engine, Situation const& cluster)
{
    ClusterSpec const& spec = cluster.scenario.cluster;
    for (NodeId const node : cluster.roster.servers())
        if (cluster.roster.is_broker(node))
            set_idle_timeout(node, spec.config_of_broker(cluster.roster.broker_id(node).value),
                             cluster.scenario, engine.network());
        else if (auto const index = cluster.roster.number_of(Roster::Role::controller, node))
            set_idle_timeout(node, spec.config_of_controller(*index), cluster.scenario,
                             engine.network());
}

void connect_links(Engine& engine, Situation const& cluster)
{
    sim::Network& network = engine.network();
    sim::LinkQuality const by_default = link_quality(cluster.scenario.network.by_default);
    network.set_default_quality(by_default);
    for (Roster::Client const& client : cluster.roster.plans())
        if (std::holds_alternative<ExternalWorkload>(cluster.workload(client).is))
            network.refuse_parking(client.node);
    if (auto const& balancer = cluster.scenario.network.load_balancer)
        for (Roster::Client const& client : cluster.roster.plans())
            if (cluster.workload(client).service() == nullptr)
                network.set_load_balancer(client.node, {balancer->idle_timeout, balancer->reset});
    Selection selection;
    for (LinkRule const& rule : cluster.scenario.network.links) {
        std::vector<NodeId> const from = selection.resolve(rule.from, cluster, engine.chance());
        std::vector<NodeId> const to = selection.resolve(rule.to, cluster, engine.chance());
        sim::LinkQuality const quality = link_quality(rule.is, by_default);
        for (NodeId const a : from)
            for (NodeId const b : to) {
                HostId const x = engine.host_of(a);
                HostId const y = engine.host_of(b);
                if (x == y)
                    continue;
                network.set_quality(x, y, quality);
                if (rule.symmetric)
                    network.set_quality(y, x, quality);
            }
    }
}

}  // namespace odradek::kafka
