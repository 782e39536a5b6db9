#include "model/cluster/steps/selection.h"

#include <algorithm>

#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/protocol/share_state.h"
#include "model/base/protocol/transaction_state.h"
#include "model/cluster/process.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site pick_site("selector.pick");

bool in_range(SelectorTerm const& term, std::int32_t number)
{
    if (!term.first)
        return true;
    return number >= *term.first && number <= term.last.value_or(*term.first);
}

void add_node_if_absent(std::vector<NodeId>& nodes, NodeId node)
{
    if (std::find(nodes.begin(), nodes.end(), node) == nodes.end())
        nodes.push_back(node);
}

// An assignment exists even while no broker has read it, for example just after a restart.
std::vector<NodeId> preferred_in_zookeeper(SelectorTerm const& term, Situation const& cluster)
{
    zookeeper::DataTree const* newest = nullptr;
    for (NodeId const node : cluster.roster.zookeepers())
        if (auto const& tree = cluster.engine.process(node).as<zookeeper::Server>()->tree();
            newest == nullptr || tree.last() > newest->last())
            newest = &tree;
    auto const* const topic =
        newest == nullptr ? nullptr : newest->find(TopicZNode::path(term.name));
    if (topic == nullptr || cluster.controllers().is_migrated())
        return {};
    std::vector<NodeId> nodes;
    for (std::int32_t i = 0; auto const& partition : read<TopicZNode>(topic->data).partitions)
        if (auto const node = cluster.roster.broker_node(partition.replicas.front());
            in_range(term, i++) && node)
            add_node_if_absent(nodes, *node);
    return nodes;
}

// The brokers with the term's role, such as leader or follower, in the term's partitions.
std::vector<NodeId> partition_nodes(SelectorTerm const& term, Situation const& cluster)
{
    std::vector<NodeId> nodes;
    auto const topic = cluster.image().topic(std::string_view(term.name));
    if (!topic)
        return term.kind == SelectorKind::preferred ? preferred_in_zookeeper(term, cluster) : nodes;
    for (std::int32_t i = 0; i < topic->partition_count(); ++i) {
        if (!in_range(term, i))
            continue;
        PartitionRegistration const& partition = topic->partition(i);
        auto const add = [&](BrokerId id) {
            if (auto const node = cluster.roster.broker_node(id))
                add_node_if_absent(nodes, *node);
        };
        switch (term.kind) {
        case SelectorKind::leader:
            add(partition.leader);
            break;
        case SelectorKind::follower:
            for (BrokerId const id : partition.replicas)
                if (id != partition.leader)
                    add(id);
            break;
        case SelectorKind::isr:
            for (BrokerId const id : partition.isr)
                add(id);
            break;
        case SelectorKind::share_coordinator:
            if (auto const state =
                    internal_partition_in(cluster.image(), share_state_topic_name,
                                          share_coordinator_key(term.group, {topic->id(), i})))
                add(cluster.image().partition(*state)->leader);
            break;
        case SelectorKind::remote_metadata:
            if (auto const metadata = cluster.image().topic(remote_log_metadata_topic_name)) {
                TopicPartition const id{topic->id(), i};
                add(metadata->partition(remote_metadata_partition(id, metadata->partition_count()))
                        .leader);
            }
            break;
        default:
            if (partition.replicas.empty())
                return preferred_in_zookeeper(term, cluster);
            add(partition.replicas.front());
            break;
        }
    }
    return nodes;
}

}  // namespace

// Less than half (or a third) of the brokers, and less than half of the quorum, in an order
// drawn from the seed. Combined nodes are split as controllers first, so that both are minorities.
void Selection::split_servers(bool third, Situation const& cluster, sim::Chance& chance)
{
    std::vector<NodeId> order = cluster.present_brokers();
    chance.shuffle(pick_site, 1'000'000 + step_, order);
    std::size_t const brokers_max =
        third ? std::max<std::size_t>(order.size() / 3, 1) : (order.size() - 1) / 2;
    std::size_t const controllers_max = cluster.controllers().tolerated_failures();
    std::size_t brokers = 0;
    std::size_t controllers = 0;
    for (NodeId const node : order) {
        bool const in_quorum = cluster.roster.is_in_quorum(node);
        if (brokers < brokers_max && (!in_quorum || controllers < controllers_max)) {
            minority_.push_back(node);
            ++brokers;
            controllers += in_quorum ? 1 : 0;
        } else
            majority_.push_back(node);
    }
    if (cluster.scenario.cluster.controllers.combined)
        return;
    order = cluster.roster.quorum();
    chance.shuffle(pick_site, 2'000'000 + step_, order);
    for (NodeId const node : order)
        (controllers++ < controllers_max ? minority_ : majority_).push_back(node);
}

std::vector<NodeId> Selection::resolve_term(SelectorTerm const& term, Situation const& cluster,
                                            sim::Chance& chance)
{
    Roster const& roster = cluster.roster;
    std::vector<NodeId> nodes;
    auto const add_all = [&](std::vector<NodeId> const& candidates) {
        for (NodeId const node : candidates)
            add_node_if_absent(nodes, node);
    };
    auto const add_numbered = [&](std::vector<NodeId> const& candidates) {
        for (std::size_t i = 0; i < candidates.size(); ++i)
            if (in_range(term, static_cast<std::int32_t>(i)))
                nodes.push_back(candidates[i]);
    };
    std::size_t limit = SIZE_MAX;
    switch (term.kind) {
    case SelectorKind::all:
        add_all(roster.servers());
        add_all(roster.clients());
        break;
    case SelectorKind::brokers:
        add_all(roster.brokers());
        break;
    case SelectorKind::controllers:
        add_all(roster.controllers());
        if (auto const active =
                roster.controllers().empty() ? cluster.controllers().active() : std::nullopt)
            nodes.push_back(*active);
        break;
    case SelectorKind::zookeepers:
        add_all(roster.zookeepers());
        break;
    case SelectorKind::clients:
    case SelectorKind::services:
        for (Roster::Client const& client : roster.plans())
            if ((cluster.workload(client).service() != nullptr) ==
                (term.kind == SelectorKind::services))
                nodes.push_back(client.node);
        break;
    case SelectorKind::majority:
    case SelectorKind::minority:
    case SelectorKind::minority_third:
        // A minority and the majority named in one step complement each other.
        if (majority_.empty())
            split_servers(term.kind == SelectorKind::minority_third, cluster, chance);
        add_all(term.kind == SelectorKind::majority ? majority_ : minority_);
        break;
    case SelectorKind::primaries:
        cluster.image().for_each_partition(
            [&](TopicPartition, PartitionRegistration const& partition) {
                if (auto const node = roster.broker_node(partition.leader))
                    add_node_if_absent(nodes, *node);
            });
        std::sort(nodes.begin(), nodes.end());
        break;
    case SelectorKind::directory:  // Selects the broker; the action resolves the directory.
    case SelectorKind::broker:
        for (NodeId const node : roster.brokers())
            if (in_range(term, roster.broker_id(node).value))
                nodes.push_back(node);
        break;
    case SelectorKind::controller:
        if (term.active) {
            if (auto const active = cluster.controllers().active())
                nodes.push_back(*active);
        } else
            add_numbered(roster.controllers());
        break;
    case SelectorKind::zookeeper:
        if (!term.active)
            add_numbered(roster.zookeepers());
        for (NodeId const node : term.active ? roster.zookeepers() : std::vector<NodeId>{}) {
            auto const* const server = cluster.engine.process(node).as<zookeeper::Server>();
            if (cluster.engine.running(node) && server->leads() && server->serves())
                nodes.push_back(node);
        }
        break;
    case SelectorKind::service:
    case SelectorKind::client:
        for (std::uint32_t i = 0; i < cluster.scenario.workloads.size(); ++i)
            if (term.name.empty() || term.name == "*" ||
                cluster.scenario.workloads[i].name == term.name)
                roster.for_each_of(i, [&](Roster::Client const& client, std::int32_t number) {
                    if (in_range(term, number))
                        nodes.push_back(client.node);
                });
        break;
    case SelectorKind::rack:
        for (std::size_t i = 0; i < cluster.engine.node_count(); ++i) {
            NodeId const node{static_cast<std::uint16_t>(i)};
            if (cluster.engine.network().rack_of(cluster.engine.host_of(node)) == term.name)
                nodes.push_back(node);
        }
        break;
    case SelectorKind::leader:
    case SelectorKind::follower:
    case SelectorKind::isr:
    case SelectorKind::preferred:
    case SelectorKind::share_coordinator:
    case SelectorKind::remote_metadata:
        nodes = partition_nodes(term, cluster);
        break;
    case SelectorKind::coordinator:
    case SelectorKind::txn_coordinator: {
        // The leader of the internal topic's partition that the name hashes to.
        auto const topic = cluster.image().topic(term.kind == SelectorKind::coordinator
                                                     ? consumer_offsets_topic_name
                                                     : transaction_state_topic_name);
        if (topic)
            if (auto const node = roster.broker_node(
                    topic->partition(internal_partition_of(term.name, topic->partition_count()))
                        .leader))
                nodes.push_back(*node);
        break;
    }
    case SelectorKind::programs:
        for (Roster::Client const& client : roster.plans())
            if (cluster.program(client) != nullptr && !cluster.program(client)->service &&
                !cluster.program(client)->runs_once)
                nodes.push_back(client.node);
        break;
    case SelectorKind::requester:
        if (requester_)
            nodes.push_back(roster.clients()[*requester_]);
        break;
    case SelectorKind::there:
        if (trigger_node_)
            nodes.push_back(*trigger_node_);
        break;
    }
    if (term.count) {
        limit = static_cast<std::size_t>(*term.count);
        nodes = cluster.present(std::move(nodes));
    }
    if (limit < nodes.size()) {
        chance.shuffle(pick_site, step_, nodes);
        nodes.resize(limit);
    }
    return nodes;
}

std::vector<NodeId> Selection::resolve(Selector const& selector, Situation const& cluster,
                                       sim::Chance& chance)
{
    std::vector<NodeId> nodes;
    for (SelectorTerm const& term : selector.terms) {
        std::vector<NodeId> const selected = resolve_term(term, cluster, chance);
        if (term.negated)
            std::erase_if(nodes, [&](NodeId node) {
                return std::find(selected.begin(), selected.end(), node) != selected.end();
            });
        else
            for (NodeId const node : selected)
                add_node_if_absent(nodes, node);
    }
    return nodes;
}

Selector selector_of(std::vector<NodeId> const& nodes, Situation const& cluster)
{
    using Role = Roster::Role;
    Roster const& roster = cluster.roster;
    std::vector<NodeId> const& zookeepers = roster.zookeepers();
    Selector selector;
    auto const begins_at = [&](std::size_t at, std::vector<NodeId> const& all) {
        return all.size() > 1 && nodes.size() - at >= all.size() &&
               std::equal(all.begin(), all.end(), nodes.begin() + static_cast<std::ptrdiff_t>(at));
    };
    auto const name = [&](SelectorKind kind, std::int32_t number, std::string workload_name = {}) {
        SelectorTerm& term = selector.terms.emplace_back();
        term.kind = kind;
        term.first = term.last = number;
        term.name = std::move(workload_name);
    };
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        auto const all = [&](SelectorKind kind, std::vector<NodeId> const& members) {
            selector.terms.emplace_back().kind = kind;
            i += members.size() - 1;
        };
        if (begins_at(i, roster.brokers()))
            all(SelectorKind::brokers, roster.brokers());
        else if (begins_at(i, roster.controllers()))
            all(SelectorKind::controllers, roster.controllers());
        else if (begins_at(i, zookeepers))
            all(SelectorKind::zookeepers, zookeepers);
        else if (roster.is_broker(nodes[i]))
            name(SelectorKind::broker, roster.broker_id(nodes[i]).value);
        else if (auto const controller = roster.number_of(Role::controller, nodes[i]))
            name(SelectorKind::controller, *controller);
        else if (auto const zookeeper = roster.number_of(Role::zookeeper, nodes[i]))
            name(SelectorKind::zookeeper, *zookeeper);
        else if (auto const client = roster.client_number(nodes[i])) {
            std::uint32_t const workload = roster.plans()[*client].workload;
            roster.for_each_of(workload, [&](Roster::Client const& member, std::int32_t number) {
                Workload const& spec = cluster.scenario.workloads[workload];
                if (member.node == nodes[i])
                    name(spec.service() != nullptr ? SelectorKind::service : SelectorKind::client,
                         number, spec.name);
            });
        }  // The built-in admin client has no selector.
    }
    return selector;
}

}  // namespace odradek::kafka
