#include "model/analysis/guided/targets.h"

#include <algorithm>

#include "model/base/protocol/internal_topics.h"
#include "model/cluster/process.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::guided {

// Prefers a partition with records, because most partitions of internal topics are unused.
static std::optional<TopicPartition> draw_partition(std::vector<TopicView> const& topics,
                                                    Situation const& cluster, Random& random)
{
    constexpr std::uint64_t max_inspected = 64;
    if (topics.empty())
        return std::nullopt;
    TopicView const topic = random.pick(topics);
    auto const count = static_cast<std::uint64_t>(topic.partition_count());
    std::uint64_t const first = count == 0 ? 0 : random.below(count);
    std::optional<TopicPartition> drawn;
    for (std::uint64_t i = 0; i < std::min(count, max_inspected); ++i) {
        TopicPartition const id{topic.id(), static_cast<std::int32_t>((first + i) % count)};
        // In ZooKeeper mode, the metadata can lack some partitions of a topic.
        if (PartitionRegistration const* const partition = cluster.image().partition(id)) {
            drawn = id;
            Log const* const log = cluster.log(partition->leader, id);
            if (log != nullptr && log->high_watermark() > Offset{0})
                break;
        }
    }
    return drawn;
}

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

Nodes Targets::clients() const
{
    Nodes chosen = client();
    if (chosen.empty() || random.percent(75))
        return chosen;
    Roster const& roster = cluster.roster;
    Nodes members;
    roster.for_each_of(
        roster.plans()[*roster.client_number(chosen.front())].workload,
        [&](Roster::Client const& member, std::int32_t) { members.push_back(member.node); });
    return members;
}

Nodes Targets::coordinator() const
{
    std::vector<TopicView> topics = cluster.image().topics();
    std::erase_if(topics, [](TopicView const& topic) { return !is_system_topic(topic.name()); });
    return topics.empty() ? Nodes{} : leader_of(draw_partition(topics, cluster, random));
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
    } else if (!roster.controllers().empty() && !roster.zookeepers().empty() &&
               random.percent(35)) {
        sides = {roster.controllers(), roster.zookeepers()};  // The two quorums of a migration.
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
    Nodes const replicas = replicas_of(partition());
    Nodes const chosen = one_of(replicas);
    Nodes const others = without(replicas, chosen);
    Sides sides{chosen, random.percent(50) ? others : one_of(others)};
    if (random.percent(40))
        std::swap(sides[0], sides[1]);
    return sides;
}

std::optional<TopicPartition> Targets::partition() const
{
    MetadataImage const& image = cluster.image();
    if (focus.partition && image.partition(*focus.partition) != nullptr && random.percent(75))
        return focus.partition;
    return draw_partition(image.topics(), cluster, random);
}

Nodes Targets::replicas_of(std::optional<TopicPartition> id) const
{
    Nodes replicas;
    if (id)
        for (BrokerId const broker : cluster.image().partition(*id)->replicas)
            if (std::optional<NodeId> const node = cluster.roster.broker_node(broker))
                replicas.push_back(*node);
    return replicas;
}

Nodes Targets::leader_of(std::optional<TopicPartition> id) const
{
    std::optional<NodeId> const leader =
        id ? cluster.roster.broker_node(cluster.image().partition(*id)->leader) : std::nullopt;
    return leader ? Nodes{*leader} : broker();
}

}  // namespace odradek::kafka::guided
