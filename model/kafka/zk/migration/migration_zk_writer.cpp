#include "model/kafka/zk/migration/migration_zk_writer.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace odradek::kafka {

namespace {

using zookeeper::Code;
using zookeeper::OpCode;
using zookeeper::Result;

constexpr std::int32_t ids_in_block = 1000;

TopicZNode topic_node_of(TopicView const& topic)
{
    TopicZNode node{topic.id(), {}};
    for (std::int32_t i = 0; i < topic.partition_count(); ++i) {
        PartitionRegistration const& registration = topic.partition(i);
        node.partitions.push_back(
            {registration.replicas, registration.adding, registration.removing});
    }
    return node;
}

// Ignores the controller epoch.
bool matches_registration(TopicPartitionStateZNode const& state,
                          PartitionRegistration const& registration)
{
    return state.leader == registration.leader && state.leader_epoch == registration.leader_epoch &&
           state.isr == registration.isr && state.recovery == registration.recovery;
}

// "topic orders" -> "/config/topics/orders"; groups have none in ZooKeeper.
std::optional<std::string> path_of_configs(std::string const& resource)
{
    std::string const name = resource.substr(resource.find(' ') + 1);
    if (resource.starts_with("topic "))
        return ConfigEntityZNode::path("topics", name);
    if (resource.starts_with("broker "))
        return ConfigEntityZNode::path("brokers", name.empty() ? "<default>" : name);
    return std::nullopt;
}

}  // namespace

// -- Topics ---------------------------------------------------------------------------------------

void MigrationZkWriter::add_partition(TopicView const& topic, std::int32_t partition, bool is_new,
                                      std::vector<Operation>& into) const
{
    PartitionRegistration const& registration = topic.partition(partition);
    if (is_new)
        into.push_back(
            {.verb = OpCode::create, .path = TopicZNode::partition_path(topic.name(), partition)});
    into.push_back({.verb = is_new ? OpCode::create : OpCode::set_data,
                    .path = TopicPartitionStateZNode::path(topic.name(), partition),
                    .data = znode(TopicPartitionStateZNode{
                        registration.leader, registration.leader_epoch, registration.isr,
                        zk_.partition_state_controller_epoch(), registration.recovery})});
}

void MigrationZkWriter::create_topic(TopicView const& topic)
{
    zk_.advance_topic_id(topic.id());
    std::vector<Operation> operations{
        {.verb = OpCode::create,
         .path = TopicZNode::path(topic.name()),
         .data = znode(topic_node_of(topic))},
        {.verb = OpCode::create, .path = TopicZNode::partitions_path(topic.name())}};
    for (std::int32_t i = 0; i < topic.partition_count(); ++i)
        add_partition(topic, i, true, operations);
    zk_.write(std::move(operations));
}

void MigrationZkWriter::delete_topic(std::string const& name, std::int32_t partitions)
{
    auto const remove = [](std::string path) {
        return Operation{.verb = OpCode::remove, .path = std::move(path)};
    };
    std::vector<Operation> operations;
    for (std::int32_t i = 0; i < partitions; ++i) {
        operations.push_back(remove(TopicPartitionStateZNode::path(name, i)));
        operations.push_back(remove(TopicZNode::partition_path(name, i)));
    }
    operations.push_back(remove(TopicZNode::partitions_path(name)));
    operations.push_back(remove(ConfigEntityZNode::path("topics", name)));
    operations.push_back(remove(DeleteTopicZNode::path(name)));
    operations.push_back(remove(TopicZNode::path(name)));
    zk_.write(std::move(operations));
}

void MigrationZkWriter::reconcile_topic(TopicView const& topic)
{
    std::vector<std::string> paths{TopicZNode::path(topic.name())};
    for (std::int32_t i = 0; i < topic.partition_count(); ++i)
        paths.push_back(TopicPartitionStateZNode::path(topic.name(), i));
    std::vector<Result> const found = zk_.read_all(paths);
    if (found.front().code != Code::ok)
        return create_topic(topic);
    TopicZNode const expected = topic_node_of(topic);
    auto const& existing = read<TopicZNode>(found.front().data);
    if (existing.topic != topic.id()) {  // The topic was recreated while no driver was writing.
        delete_topic(topic.name(), static_cast<std::int32_t>(existing.partitions.size()));
        return create_topic(topic);
    }
    std::vector<Operation> operations;
    if (existing.partitions != expected.partitions)
        operations.push_back({.verb = OpCode::set_data,
                              .path = TopicZNode::path(topic.name()),
                              .data = znode(TopicZNode(expected))});
    for (std::int32_t i = 0; i < topic.partition_count(); ++i) {
        Result const& state = found[static_cast<std::size_t>(i) + 1];
        bool const is_new = state.code != Code::ok;
        if (is_new)  // The topic's `partitions` znode may be missing too.
            operations.push_back(
                {.verb = OpCode::create, .path = TopicZNode::partitions_path(topic.name())});
        if (is_new ||
            !matches_registration(read<TopicPartitionStateZNode>(state.data), topic.partition(i)))
            add_partition(topic, i, is_new, operations);
    }
    zk_.write(std::move(operations));
}

// -- Configurations, producer ids -----------------------------------------------------------------

// ZooKeeper-mode brokers are not notified. They read the znode at startup or when creating a log.
void MigrationZkWriter::write_configs(std::string const& resource, ConfigMap const& configs)
{
    std::optional<std::string> const path = path_of_configs(resource);
    if (!path)
        return;
    auto const write = [&](OpCode verb) {
        return zk_
            .write(
                {Operation{.verb = verb, .path = *path, .data = znode(ConfigEntityZNode{configs})}})
            .front();
    };
    if (write(OpCode::set_data) == Code::no_node && !configs.empty())
        write(OpCode::create);
}

void MigrationZkWriter::write_producer_ids(ProducerId next)
{
    if (next.value == 0)
        return;
    zk_.write({Operation{.verb = OpCode::set_data,
                         .path = ProducerIdBlockZNode::path(),
                         .data = znode(ProducerIdBlockZNode{leadership_.controller,
                                                            ProducerId{next.value - ids_in_block},
                                                            ProducerId{next.value - 1}})}});
}

// -- Images and deltas ----------------------------------------------------------------------------

void MigrationZkWriter::reconcile(MetadataImage const& image)
{
    std::vector<std::string> deleted;
    std::vector<std::string> paths;
    for (std::string const& name : zk_.children(TopicZNode::parent()))
        if (!image.topic(name)) {
            deleted.push_back(name);
            paths.push_back(TopicZNode::path(name));
        }
    std::vector<Result> const found = zk_.read_all(paths);
    for (std::size_t i = 0; i < deleted.size(); ++i)
        if (found[i].code == Code::ok)
            delete_topic(deleted[i], static_cast<std::int32_t>(
                                         read<TopicZNode>(found[i].data).partitions.size()));
    std::vector<std::string> resources{"broker "};
    for (BrokerRegistration const& broker : image.brokers())
        resources.push_back("broker " + std::to_string(broker.id.value));
    for (TopicView const& topic : image.topics()) {
        reconcile_topic(topic);
        resources.push_back("topic " + topic.name());
    }
    paths.clear();
    for (std::string const& resource : resources)
        paths.push_back(*path_of_configs(resource));
    std::vector<Result> const configs = zk_.read_all(paths);
    for (std::size_t i = 0; i < resources.size(); ++i) {
        ConfigMap const& expected = image.configs(resources[i]);
        bool const exists = configs[i].code == Code::ok && configs[i].data;
        if (exists ? read<ConfigEntityZNode>(configs[i].data).config != expected
                   : !expected.empty())
            write_configs(resources[i], expected);
    }
    Result const block = zk_.read(ProducerIdBlockZNode::path());
    ProducerId const next{block.data ? read<ProducerIdBlockZNode>(block.data).last.value + 1 : 0};
    if (next != image.next_producer_id())
        write_producer_ids(image.next_producer_id());
}

void MigrationZkWriter::write(MetadataImage const& before, MetadataImage const& after,
                              MetadataDelta const& delta)
{
    for (TopicId const id : delta.topics_deleted)
        if (auto const topic = before.topic(id))
            delete_topic(topic->name(), topic->partition_count());
    std::vector<Operation> operations;
    std::optional<TopicView> topic;
    for (TopicPartition const partition : delta.partitions) {
        if (!topic || topic->id() != partition.topic) {
            topic = after.topic(partition.topic);
            if (!topic)
                continue;
            auto const existing = before.topic(partition.topic);
            if (!existing)
                create_topic(*topic);
            else if (topic_node_of(*existing).partitions != topic_node_of(*topic).partitions)
                operations.push_back({.verb = OpCode::set_data,
                                      .path = TopicZNode::path(topic->name()),
                                      .data = znode(topic_node_of(*topic))});
        }
        if (before.topic(partition.topic))
            add_partition(*topic, partition.partition, before.partition(partition) == nullptr,
                          operations);
    }
    zk_.write(std::move(operations));
    for (std::string const& resource : delta.configs)
        write_configs(resource, after.configs(resource));
    if (after.next_producer_id() != before.next_producer_id())
        write_producer_ids(after.next_producer_id());
}

}  // namespace odradek::kafka
