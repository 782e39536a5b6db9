#include "model/cluster/group_view.h"

#include <utility>

#include "model/cluster/process.h"
#include "model/kafka/coordinator/internal_topic.h"

namespace odradek::kafka::view {

namespace {

DescribedGroup describe(ClassicGroup const& group)
{
    bool const settled = group.is(GroupState::stable);
    DescribedGroup described;
    described.state = group.state();
    described.generation = group.generation();
    if (settled)
        described.assignor = group.protocol();
    for (auto const& [id, member] : group.members())
        described.members.push_back({id, member.instance, member.host, member.client_id,
                                     settled ? member.assignment : std::vector<TopicPartition>{}});
    return described;
}

DescribedGroup describe(ConsumerGroup const& group, std::string const& default_assignor)
{
    ConsumerGroupDescribeResponse const response = group.describe(default_assignor);
    DescribedGroup described;
    described.state = response.state;
    described.generation = response.group_epoch;
    described.assignor = response.assignor;
    described.group_epoch = response.group_epoch;
    described.assignment_epoch = response.assignment_epoch;
    for (DescribedConsumer const& member : response.members)
        described.members.push_back({member.member_id, member.instance_id, member.host,
                                     member.client_id, member.assignment, member.target,
                                     member.member_epoch, !member.classic});
    return described;
}

}  // namespace

std::map<std::string, DescribedGroup> groups(Cluster const& cluster)
{
    std::map<std::string, DescribedGroup> groups;
    auto const topic = cluster.image().topic(consumer_offsets_topic_name);
    if (!topic)
        return groups;
    std::optional<BrokerConfig> config;  // Slow to resolve, and classic groups do not need it.
    for (std::int32_t i = 0; i < topic->partition_count(); ++i) {
        BrokerId const leader = topic->partition(i).leader;
        auto const node = cluster.broker_node(leader);
        if (!node || !cluster.running(*node))
            continue;
        for (auto const& entry : cluster.broker(leader).groups().shards().entries()) {
            if (entry.partition != i || entry.loading)
                continue;
            auto const add = [&](std::string const& id, DescribedGroup described) {
                described.coordinator = leader;
                described.offsets = &entry.shard.offsets;
                groups[id] = std::move(described);
            };
            for (auto const& [id, group] : entry.shard.groups)
                add(id, describe(group));
            if (!config && !entry.shard.consumer_groups.empty())
                config = resolve_broker_config(cluster.scenario().run.kafka,
                                               cluster.scenario().cluster.config);
            for (auto const& [id, group] : entry.shard.consumer_groups)
                add(id, describe(group, config->group_consumer_assignors.front()));
        }
    }
    return groups;
}

}  // namespace odradek::kafka::view
