#include "tools/cli/runner/results/described_group.h"

#include <utility>

#include "model/cluster/process.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "tools/cli/real/logs/saved_real.h"

namespace odradek::cli {

namespace {

DescribedGroup describe(kafka::ClassicGroup const& group)
{
    bool const settled = group.is(kafka::GroupState::stable);
    DescribedGroup described;
    described.state = group.state();
    described.generation = group.generation();
    if (settled)
        described.assignor = group.protocol();
    for (auto const& [id, member] : group.members())
        described.members.push_back(
            {id, member.instance, member.host, member.client_id,
             settled ? member.assignment : std::vector<kafka::TopicPartition>{}});
    return described;
}

DescribedGroup describe(kafka::ConsumerGroup const& group, std::string const& default_assignor)
{
    kafka::ConsumerGroupDescribeResponse const told = group.describe(default_assignor);
    DescribedGroup described;
    described.state = told.state;
    described.generation = told.group_epoch;
    described.assignor = told.assignor;
    described.group_epoch = told.group_epoch;
    described.assignment_epoch = told.assignment_epoch;
    for (kafka::DescribedConsumer const& member : told.members)
        described.members.push_back({member.member_id, member.instance_id, member.host,
                                     member.client_id, member.assignment, member.target,
                                     member.member_epoch, !member.classic});
    return described;
}

// Clients have ended before the servers, so that no group has a member.
std::map<std::string, DescribedGroup> groups_on_disk(SavedReal const& real)
{
    std::map<std::string, DescribedGroup> groups;
    for (auto const& [id, group] : real.groups())
        groups[id] = {
            group.coordinator, &real.offsets(), kafka::GroupState::empty, group.generation, {},
            group.epoch,       group.epoch};
    return groups;
}

}  // namespace

std::map<std::string, DescribedGroup> described_groups(ClusterView const& view)
{
    return view.real() != nullptr ? groups_on_disk(*view.real())
                                  : described_groups(*view.simulated());
}

std::map<std::string, DescribedGroup> described_groups(kafka::Cluster const& cluster)
{
    std::map<std::string, DescribedGroup> groups;
    auto const topic = cluster.image().topic(kafka::consumer_offsets_topic_name);
    if (!topic)
        return groups;
    kafka::BrokerConfig const config = kafka::resolve_broker_config(
        cluster.scenario().run.kafka, cluster.scenario().cluster.config);
    for (std::int32_t i = 0; i < topic->partition_count(); ++i) {
        kafka::BrokerId const leader = topic->partition(i).leader;
        auto const node = cluster.broker_node(leader);
        if (!node || !cluster.engine().running(*node))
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
            for (auto const& [id, group] : entry.shard.consumer_groups)
                add(id, describe(group, config.group_consumer_assignors.front()));
        }
    }
    return groups;
}

}  // namespace odradek::cli
