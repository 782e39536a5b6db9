#include "model/kafka/metadata/topic_table.h"

#include <algorithm>

#include "sim/ensure.h"

namespace odradek::kafka {

// '.' and '_' become the same character in metric names, so topics may not differ in them alone.
static std::string topic_collision_key(std::string_view name)
{
    std::string key(name);
    std::ranges::replace(key, '.', '_');
    return key;
}

TopicState const* TopicTable::find(std::string_view name) const
{
    TopicId const* const id = by_name_.find(name);
    return id != nullptr ? find(*id) : nullptr;
}

TopicState const* TopicTable::find_colliding(std::string_view name) const
{
    std::string const key = topic_collision_key(name);
    TopicId const* const id = dotted_.find(key);
    return id != nullptr ? find(*id) : find(key);
}

sim::Ref<TopicState>& TopicTable::slot(TopicId id)
{
    auto& chunks = sim::own(root_).chunks;
    chunks.resize(std::max(chunks.size(), id.value / chunk_size + 1));
    return sim::own(chunks[id.value / chunk_size]).topics[id.value % chunk_size];
}

void TopicTable::add(TopicId id, std::string const& name)
{
    ENSURE(find(id) == nullptr, "topic ids are unique");
    ENSURE(find(name) == nullptr, "a topic's name is not taken");
    TopicState& topic = sim::own(slot(id));
    topic.id = id;
    topic.name = name;
    by_name_[name] = id;
    if (std::string const key = topic_collision_key(name); key != name)
        dotted_[key] = id;
}

sim::Ref<TopicState> TopicTable::remove(TopicId id)
{
    ENSURE(find(id) != nullptr, "a removed topic exists");
    sim::Ref<TopicState> removed = std::exchange(slot(id), {});
    by_name_.erase(removed->name);
    dotted_.erase(topic_collision_key(removed->name));
    partition_count_ -= removed->count;
    return removed;
}

sim::Ref<PartitionNode>& TopicTable::partition(TopicPartition id)
{
    ENSURE(find(id.topic) != nullptr, "a partition belongs to a topic");
    TopicState& topic = sim::own(slot(id.topic));
    for (; topic.count <= id.partition; ++topic.count, ++partition_count_) {
        if (static_cast<std::size_t>(topic.count) % TopicState::chunk_size == 0)
            topic.chunks.emplace_back();
        auto& node = sim::own(topic.chunks.back()).partitions.emplace_back();
        if (topic.count < id.partition)
            node = sim::share<PartitionNode>(PartitionRegistration{});
    }
    auto const index = static_cast<std::size_t>(id.partition);
    return sim::own(topic.chunks[index / TopicState::chunk_size])
        .partitions[index % TopicState::chunk_size];
}

}  // namespace odradek::kafka
