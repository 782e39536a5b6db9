#include "tools/assess/explore/space/classes.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/server_config.h"
#include "model/cluster/cluster.h"
#include "model/cluster/situation.h"
#include "tools/assess/explore/space/branches.h"
#include "tools/cli/output/counted.h"

namespace odradek::cli::explore {

namespace {

// Equal for nodes with equal overrides.
template <class Overrides>
std::string override_group(Overrides const& overrides, std::int32_t node)
{
    if (auto const own = overrides.find(node); own != overrides.end())
        for (auto const& [other, value] : overrides)
            if (value == own->second)
                return fmt::format("{},", other);
    return ",";
}

// Link rules and clients in racks make otherwise equal servers differ.
std::string network_traits(Server const& server, kafka::Scenario const& scenario)
{
    bool by_rack = std::ranges::any_of(scenario.workloads,
                                       [](auto const& workload) { return !workload.rack.empty(); });
    for (kafka::LinkRule const& link : scenario.network.links)
        for (kafka::Selector const* const side : {&link.from, &link.to})
            for (kafka::SelectorTerm const& term : side->terms) {
                if (term.kind != kafka::SelectorKind::client && (term.first || term.count))
                    return server.selector;
                by_rack = by_rack || term.kind == kafka::SelectorKind::rack;
            }
    return by_rack ? server.rack : "";
}

// The best representative has traffic from the weakest producer, and a leader that fails together
// with the controller.
std::array<std::uint64_t, 5> representative_rank(Placement::Partition const& partition,
                                                 Placement const& placement,
                                                 FaultSpace const& space)
{
    auto const leader = std::ranges::find(space.servers, partition.replicas[0], &Server::broker);
    Server const& controller = space.servers[placement.controller.value_or(0)];
    return {partition.weak_acknowledgements != 0, partition.acknowledgements != 0,
            leader->broker == controller.broker, leader->rack == controller.rack,
            partition.acknowledgements};
}

}  // namespace

Replicas broker_numbers(std::vector<kafka::BrokerId> const& brokers)
{
    Replicas numbers;
    for (kafka::BrokerId const broker : brokers)
        numbers.push_back(broker.value);
    return numbers;
}

std::vector<Server> servers_of(kafka::Cluster const& cluster)
{
    using Role = kafka::Roster::Role;
    kafka::Roster const& roster = cluster.situation().roster;
    kafka::ClusterSpec const& spec = cluster.scenario().cluster;
    kafka::Storage const& storage = cluster.scenario().storage;
    std::vector<Server> servers;
    for (kafka::NodeId const node : cluster.situation().present(roster.servers())) {
        Server& server = servers.emplace_back();
        server.voter = roster.is_in_quorum(node);
        if (auto const index = roster.number_of(Role::zookeeper, node)) {
            server.selector = fmt::format("zk:{}", *index);
            server.rack = spec.rack_of_zookeeper(*index);
            server.traits += "z" + override_group(storage.zookeepers, *index);
        }
        if (auto const index = roster.number_of(Role::controller, node)) {
            server.selector = fmt::format("controller:{}", *index);
            server.rack = spec.rack_of_controller(*index);
            server.voter = *index < spec.controllers.initial_voters.value_or(INT32_MAX) ||
                           kafka::resolve_quorum_config(cluster.scenario().run.kafka,
                                                        spec.config_of_controller(*index))
                               .controller_quorum_auto_join_enable;
            server.traits += (server.voter ? "c" : "o") +
                             override_group(spec.controller_config, *index) +
                             override_group(spec.controller_machines, *index) +
                             override_group(storage.controllers, *index);
        }
        if (roster.is_broker(node)) {
            server.broker = roster.broker_id(node).value;
            server.selector = fmt::format("broker:{}", server.broker);
            server.rack = spec.rack_of_broker(server.broker);
            server.traits += "b" + override_group(spec.broker_config, server.broker) +
                             override_group(spec.broker_machines, server.broker) +
                             override_group(storage.brokers, server.broker);
            if (std::ranges::count(storage.directories, std::optional(server.broker),
                                   &kafka::DirectoryDisk::broker) != 0)
                server.traits += server.selector;
        }
        server.traits += network_traits(server, cluster.scenario());
    }
    return servers;
}

std::optional<std::size_t> active_controller(kafka::Cluster const& cluster)
{
    kafka::Situation const layout = cluster.situation();
    std::vector<kafka::NodeId> const servers = layout.present(layout.roster.servers());
    std::optional<kafka::NodeId> const active = cluster.active_controller();
    if (!active)
        return {};
    return static_cast<std::size_t>(std::ranges::find(servers, *active) - servers.begin());
}

ClassSettings class_settings(Subject const& reduced)
{
    std::set<std::string> racks;
    for (std::int32_t const broker : reduced.replicas)
        racks.insert(reduced.scenario.cluster.rack_of_broker(broker));
    return {reduced.replicas.size(), racks.contains("") ? 0 : racks.size(), durability_of(reduced)};
}

std::string ClassSettings::text() const
{
    return fmt::format("{}{}, min.insync.replicas={}, acks={}{}{}", counted(replicas, "replica"),
                       racks == 0 ? "" : " in " + counted(racks, "rack"), durability.min_isr,
                       durability.acks, durability.idempotent ? "" : ", no idempotence",
                       durability.unclean_elections ? ", unclean elections" : "");
}

std::string placement_key(Replicas const& replicas, FaultSpace const& space)
{
    return space.prune ? canonical_form({replicas, replicas[0]}, {}, space)
                       : fmt::format("{}", fmt::join(replicas, ","));
}

std::vector<PartitionClass> classify(Baseline const& baseline, Placement const& placement,
                                     FaultSpace const& space)
{
    std::vector<PartitionClass> classes;
    std::map<std::string, std::map<std::string, std::size_t>> known;  // By settings and placement.
    for (auto const& [topic, partitions] : placement.topics) {
        auto& placements = known[settings_key(baseline.scenario, topic)];
        for (std::size_t i = 0; i < partitions.size(); ++i) {
            Replicas const& replicas = partitions[i].replicas;
            std::string const key = placement_key(replicas, space);
            auto const [entry, is_new] = placements.emplace(key, classes.size());
            PartitionClass& group = is_new ? classes.emplace_back() : classes[entry->second];
            group.topics.insert(topic);
            ++group.partitions;
            auto const chosen = static_cast<std::size_t>(group.full.partition);
            if (is_new || representative_rank(partitions[i], placement, space) >
                              representative_rank(placement.topics.at(group.full.topic)[chosen],
                                                  placement, space))
                group.full = {{}, topic, static_cast<std::int32_t>(i), replicas, baseline.start};
        }
    }
    for (PartitionClass& group : classes) {
        group.full.scenario = baseline.scenario;
        group.assumes_producer = !has_producer(baseline.scenario, group.full.topic);
        if (group.assumes_producer)
            add_default_producer(group.full);
        group.reduced = reduce(group.full);
        group.settings = class_settings(group.reduced);
    }
    return classes;
}

}  // namespace odradek::cli::explore
