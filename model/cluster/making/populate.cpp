#include "model/cluster/making/populate.h"

#include "model/cluster/making/kraft_servers.h"
#include "model/cluster/making/machines.h"
#include "model/cluster/making/qualities.h"
#include "model/cluster/making/workload_clients.h"
#include "model/cluster/making/zookeeper_servers.h"
#include "model/cluster/process_names.h"
#include "model/cluster/steps/selection.h"
#include "model/kafka/tiered/remote_store.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

// Servers by Kafka's node.id, everybody by its number among the processes.
static std::shared_ptr<sim::Who const> names_among(Engine const& engine, Roster const& roster)
{
    auto names = std::make_shared<ProcessNames>();
    for (std::size_t i = 0; i < engine.node_count(); ++i)
        names->add(engine.name_of_node(NodeId{static_cast<std::uint16_t>(i)}));
    for (NodeId const node : roster.brokers())
        names->add_server(roster.broker_id(node), node);
    for (NodeId const node : roster.controllers())
        names->add_server(Controllers(engine, roster).key_of(node).id, node);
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
        ENSURE(store == remote_store_node(scenario), "the remote store is the last process");
        roster.set_remote_store(store);
        engine.start(store);
    }
    give_machines(engine, scenario, seed, roster);
    engine.introduce(names_among(engine, roster));
    return roster;
}

void connect_links(Engine& engine, Situation const& cluster)
{
    sim::Network& network = engine.network();
    sim::LinkQuality const by_default = link_quality(cluster.scenario.network.by_default);
    network.set_default_quality(by_default);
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
