#include "model/serving/observer/known_partitions.h"

#include "model/base/observations/controller.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka::serving {

void KnownPartitions::observe(Observation const& observation)
{
    if (auto const* const created = get_if<TopicCreated>(&observation)) {
        topics_[created->name] = created->topic;
    } else if (auto const* const deleted = get_if<TopicDeleted>(&observation)) {
        topics_.erase(deleted->name);
    } else if (auto const* const changed = get_if<PartitionChanged>(&observation)) {
        initial_ends_.try_emplace(changed->partition);
    } else if (auto const* const leader = get_if<BecameLeader>(&observation)) {
        std::optional<Offset>& end = initial_ends_[leader->partition];
        end = end.value_or(leader->log_end);
    }
}

std::optional<TopicPartition> KnownPartitions::find(std::string const& topic,
                                                    std::int32_t partition) const
{
    auto const known = topics_.find(topic);
    if (known == topics_.end() || !contains({known->second, partition}))
        return std::nullopt;
    return TopicPartition{known->second, partition};
}

Offset KnownPartitions::initial_end(TopicPartition id) const
{
    auto const known = initial_ends_.find(id);
    return known != initial_ends_.end() ? known->second.value_or(Offset{0}) : Offset{0};
}

}  // namespace odradek::kafka::serving
