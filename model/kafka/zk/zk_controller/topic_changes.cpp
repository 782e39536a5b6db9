#include "model/kafka/zk/zk_controller/topic_changes.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/controller.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"
#include "model/kafka/zk/zk_controller/replica_state_machine.h"

namespace odradek::kafka {

namespace {

using PartitionState = ControllerContext::PartitionState;
using ReplicaState = ControllerContext::ReplicaState;
using zookeeper::OpCode;
using zookeeper::Operation;

// Reads and watches each topic's znode. Skips topics that have been deleted meanwhile.
std::vector<std::pair<std::string, TopicZNode>> read_topics(ControllerThread& thread,
                                                            std::vector<std::string> const& names)
{
    std::vector<std::pair<std::string, TopicZNode>> topics;
    auto const& responses = ControllerZkClient(thread).read_all(names.size(), [&](std::size_t i) {
        return Operation{
            .verb = OpCode::get_data, .path = TopicZNode::path(names[i]), .watch = true};
    });
    for (std::size_t i = 0; i < names.size(); ++i)
        if (zookeeper::Result const& result = responses[i].results.front();
            result.code == zookeeper::Code::ok)
            topics.emplace_back(names[i], read<TopicZNode>(result.data));
    return topics;
}

void add_topic(ControllerThread& thread, std::string const& name, TopicZNode const& node)
{
    thread.context.add_topic(node.topic, name);
    thread.observe(
        TopicCreated{node.topic, name, static_cast<std::int32_t>(node.partitions.size())});
}

void on_new_partitions(ControllerThread& thread, std::vector<TopicPartition> const& partitions)
{
    std::vector<ControllerContext::Replica> replicas;
    for (TopicPartition const partition : partitions)
        for (BrokerId const broker : thread.context.assignment(partition).replicas)
            replicas.push_back({partition, broker});
    PartitionStateMachine(thread).change(partitions, PartitionState::created);
    ReplicaStateMachine(thread).change(replicas, ReplicaState::created);
    PartitionStateMachine(thread).change(partitions, PartitionState::online);
    ReplicaStateMachine(thread).change(replicas, ReplicaState::online);
}

// Reverts the addition of partitions to a topic that is being deleted.
void restore_assignment(ControllerThread& thread, TopicId topic, std::string const& name)
{
    ControllerZkClient(thread).children(TopicZNode::partitions_path(name));
    ControllerZkClient(thread).set_topic_assignment(topic);
}

}  // namespace

void load_topics(ControllerThread& thread, std::vector<std::string> const& names)
{
    for (auto const& [name, node] : read_topics(thread, names)) {
        add_topic(thread, name, node);
        for (std::size_t i = 0; i < node.partitions.size(); ++i)
            thread.context.load_assignment({node.topic, static_cast<std::int32_t>(i)},
                                           node.partitions[i]);
    }
}

void on_topic_change(ControllerThread& thread)
{
    ControllerContext& context = thread.context;
    std::vector<std::string> const in_zookeeper =
        ControllerZkClient(thread).children(TopicZNode::parent());
    std::vector<std::string> added;
    for (std::string const& name : in_zookeeper)
        if (!context.image().topic(name))
            added.push_back(name);
    std::vector<TopicId> removed;
    for (TopicView const& topic : context.image().topics())
        if (!std::binary_search(in_zookeeper.begin(), in_zookeeper.end(), topic.name()))
            removed.push_back(topic.id());
    auto const topics = read_topics(thread, added);
    for (TopicId const topic : removed)
        context.remove_topic(topic);
    std::vector<TopicPartition> partitions;
    for (auto const& [name, node] : topics) {
        add_topic(thread, name, node);
        for (std::size_t i = 0; i < node.partitions.size(); ++i) {
            partitions.push_back({node.topic, static_cast<std::int32_t>(i)});
            context.set_assignment(partitions.back(), node.partitions[i]);
        }
    }
    if (!partitions.empty())
        on_new_partitions(thread, partitions);
}

void on_partition_modifications(ControllerThread& thread, std::string const& topic)
{
    ControllerContext& context = thread.context;
    auto const topics = read_topics(thread, {topic});
    if (topics.empty() || !context.image().topic(topic))
        return;
    TopicZNode const& node = topics.front().second;
    std::int32_t const known = context.image().topic(topic)->partition_count();
    std::vector<TopicPartition> added;
    for (auto i = static_cast<std::size_t>(known); i < node.partitions.size(); ++i)
        added.push_back({node.topic, static_cast<std::int32_t>(i)});
    if (added.empty())
        return;
    if (context.is_to_be_deleted(node.topic))
        return restore_assignment(thread, node.topic, topic);
    for (TopicPartition const partition : added)
        context.set_assignment(partition,
                               node.partitions[static_cast<std::size_t>(partition.partition)]);
    on_new_partitions(thread, added);
}

}  // namespace odradek::kafka
