// Turns a move-replica action into an AlterReplicaLogDirs request.
#include <algorithm>
#include <utility>

#include "model/base/protocol/internal_topics.h"
#include "model/cluster/process.h"
#include "model/cluster/steps/admin_steps.h"
#include "model/kafka/broker/moves/move_service.h"

namespace odradek::kafka {

namespace moves {

namespace {

constexpr sim::Site move_site("timeline.move-replica");

struct Movable {
    TopicPartition id;
    Broker const* broker;
    std::vector<std::uint32_t> destinations;
};

std::vector<std::uint32_t> destinations_of(MoveReplicaDetails const& details, Broker const& broker,
                                           std::uint32_t source)
{
    std::vector<std::uint32_t> destinations;
    LogDirs const& dirs = broker.replicas().directories();
    for (std::uint32_t i = 0; i < dirs.all().size(); ++i)
        if (i != source &&
            (details.directory ? std::cmp_equal(*details.directory, i)
                               : dirs[i].online && !dirs[i].is_cordoned(*broker.config().broker)))
            destinations.push_back(i);
    return destinations;
}

// The replicas on running brokers that match the action, by partition.
std::vector<Movable> movable(MoveReplicaDetails const& details, std::vector<NodeId> const& nodes,
                             Situation const& cluster)
{
    std::vector<Movable> replicas;
    cluster.image().for_each_partition([&](TopicPartition id, PartitionRegistration const&) {
        if ((!details.topic.empty() && cluster.names.topic(id.topic) != details.topic) ||
            details.partition.value_or(id.partition) != id.partition)
            return;
        for (NodeId const node : nodes) {
            Broker const* const broker = cluster.engine.process(node).as<Broker>();
            if (broker == nullptr || !cluster.engine.running(node) ||
                (details.broker && *details.broker != broker->config().id.value))
                continue;
            Log const* const replica = broker->replicas().partitions().log(id);
            if (replica == nullptr)
                continue;
            // A random choice skips the unused partitions of internal topics.
            if (details.topic.empty() && !details.from && is_system_partition(replica->name()) &&
                replica->empty())
                continue;
            std::uint32_t const source = replica->files().directory;
            Movable candidate{id, broker, destinations_of(details, *broker, source)};
            if (!candidate.destinations.empty() &&
                (!details.from || std::cmp_equal(*details.from, source)))
                replicas.push_back(std::move(candidate));
        }
    });
    return replicas;
}

// Draws the topic first, because the internal topics have many partitions.
MoveReplicaDetails draw_move(std::vector<Movable> replicas, Names const& names, sim::Chance& chance)
{
    auto const pick = [&](auto const& list) {
        return list[chance.below(move_site, 0, list.size())];
    };
    std::vector<TopicId> topics;
    for (Movable const& candidate : replicas)
        if (topics.empty() || topics.back() != candidate.id.topic)
            topics.push_back(candidate.id.topic);
    TopicId const topic = pick(topics);
    std::erase_if(replicas, [&](Movable const& candidate) { return candidate.id.topic != topic; });
    Movable const candidate = pick(replicas);
    return {names.topic(topic), candidate.id.partition, candidate.broker->config().id.value,
            static_cast<std::int32_t>(pick(candidate.destinations)), std::nullopt};
}

}  // namespace

}  // namespace moves

void plan_replica_move(Action const& action, std::vector<NodeId> const& targets,
                       Situation const& cluster, sim::Chance& chance, AdminPlan& plan)
{
    auto details = std::get<MoveReplicaDetails>(action.with);
    AlterReplicaLogDirsOrder order;
    auto const add = [&](Broker const& broker, std::string const& topic, std::int32_t partition,
                         std::size_t directory) {
        order.replicas.push_back(
            {broker.config().id,
             {topic, partition, broker.config().broker->log_dirs.at(directory)}});
    };
    if (details.from || details.topic.empty() || !details.partition || !details.broker ||
        !details.directory) {
        std::vector<moves::Movable> const replicas = moves::movable(
            details, action.target.terms.empty() ? cluster.roster.brokers() : targets, cluster);
        if (replicas.empty()) {
            plan.refusals.emplace_back(
                "no running broker has a matching replica and another usable log directory");
            return;
        }
        if (!details.from)
            plan.drawn = details = moves::draw_move(replicas, cluster.names, chance);
        else
            for (moves::Movable const& candidate : replicas) {
                auto const earlier = std::count_if(
                    order.replicas.begin(), order.replicas.end(), [&](auto const& other) {
                        return other.broker == candidate.broker->config().id;
                    });
                add(*candidate.broker, cluster.names.topic(candidate.id.topic),
                    candidate.id.partition,
                    candidate.destinations[static_cast<std::size_t>(earlier) %
                                           candidate.destinations.size()]);
            }
    }
    if (!details.from)
        add(*cluster.engine.process(*cluster.roster.broker_node(BrokerId{*details.broker}))
                 .as<Broker>(),
            details.topic, *details.partition, static_cast<std::size_t>(*details.directory));
    plan.requests.emplace_back(BrokerOrder(std::move(order)));
}

}  // namespace odradek::kafka
