#include "model/analysis/guided/targets.h"

#include "model/cluster/process.h"

namespace odradek::kafka::guided {

Nodes without(Nodes nodes, Nodes const& removed)
{
    for (NodeId const node : removed)
        std::erase(nodes, node);
    return nodes;
}

Nodes Targets::one_of(Nodes const& nodes) const
{
    Nodes const candidates = cluster.present(nodes);
    if (candidates.empty())
        return {};
    std::optional<NodeId> leader;
    if (std::optional<TopicPartition> const id = partition())
        leader = cluster.roster.broker_node(cluster.image().partition(*id)->leader);
    std::optional<NodeId> const controller = cluster.controllers().active();
    std::size_t const bonus = candidates.size();
    std::vector<std::uint64_t> weights;
    for (NodeId const node : candidates)
        weights.push_back(2 + (node == focus.node ? 2 * bonus : 0) +
                          (node == focus.peer ? bonus : 0) + (node == leader ? bonus : 0) +
                          (node == controller ? bonus : 0));
    return {candidates[random.weighted(weights)]};
}

Nodes Targets::broker() const
{
    Nodes const present = one_of(cluster.roster.brokers());
    return present.empty() ? Nodes{cluster.roster.brokers().front()} : present;
}

Nodes Targets::server() const
{
    return random.percent(40) ? broker() : one_of(cluster.roster.servers());
}

Nodes Targets::servers() const
{
    Roster const& roster = cluster.roster;
    switch (random.below(16)) {
    case 0:
        return roster.brokers();
    case 1:
    case 2:
        return without(roster.brokers(), broker());
    case 3:
        return roster.controllers().empty() ? roster.zookeepers() : roster.controllers();
    default:
        return server();
    }
}

Nodes Targets::client() const
{
    Nodes running = cluster.roster.clients();
    std::erase_if(running, [&](NodeId node) { return !cluster.engine.running(node); });
    return one_of(running);
}

Nodes Targets::process() const
{
    bool const is_client = focus.node && cluster.roster.client_number(*focus.node);
    return random.percent(is_client ? 70 : 20) ? client() : server();
}

Sides Targets::link() const
{
    Roster const& roster = cluster.roster;
    Sides sides;
    if (focus.node && focus.peer && random.percent(45)) {
        sides = {{*focus.node}, {*focus.peer}};
    } else {
        Nodes const from = process();
        bool const is_server = !from.empty() && roster.is_server(from.front());
        switch (random.below(is_server ? 8 : 4)) {
        case 0:
        case 1:
            sides = {from, one_of(without(roster.brokers(), from))};
            break;
        case 2:
        case 3:
            sides = {from, roster.brokers()};
            break;
        case 4:
            sides = {from, roster.servers()};
            break;
        case 5:
            sides = {from, one_of(without(roster.quorum(), from))};
            break;
        default:
            sides = {from, roster.quorum()};
        }
    }
    sides[1] = without(sides[1], sides[0]);
    if (random.percent(35))
        std::swap(sides[0], sides[1]);
    return sides;
}

Sides Targets::replication_link() const
{
    Nodes replicas;
    if (std::optional<TopicPartition> const id = partition())
        for (BrokerId const broker : cluster.image().partition(*id)->replicas)
            if (std::optional<NodeId> const node = cluster.roster.broker_node(broker))
                replicas.push_back(*node);
    Nodes const one = one_of(replicas);
    Nodes const others = without(replicas, one);
    Sides sides{one, random.percent(50) ? others : one_of(others)};
    if (random.percent(40))
        std::swap(sides[0], sides[1]);
    return sides;
}

std::optional<TopicPartition> Targets::partition() const
{
    MetadataImage const& image = cluster.image();
    if (focus.partition && image.partition(*focus.partition) != nullptr && random.percent(75))
        return focus.partition;
    std::vector<TopicView> const topics = image.topics();
    if (topics.empty())
        return std::nullopt;
    TopicView const topic = random.pick(topics);
    if (topic.partition_count() == 0)
        return std::nullopt;
    TopicPartition const id{topic.id(),
                            static_cast<std::int32_t>(random.below(topic.partition_count()))};
    // In ZooKeeper mode, the metadata can lack some partitions of a topic.
    return image.partition(id) != nullptr ? std::optional{id} : std::nullopt;
}

}  // namespace odradek::kafka::guided
