#include "model/serving/wire/handlers/records/local_replica.h"

#include <vector>

#include "model/kafka/broker/broker.h"
#include "model/kafka/broker/image_leaders.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::serving {

LocalReplica find_local_replica(Call const& call, std::optional<TopicId> topic, std::int32_t index)
{
    if (!topic || call.image().partition({*topic, index}) == nullptr)
        return {{}, nullptr, Error::unknown_topic_or_partition};
    TopicPartition const id{*topic, index};
    PartitionTable const& hosted = call.broker().replicas().partitions();
    if (Partition const* const replica = hosted.find(id))
        return {id, replica, Error::none};
    return {id, nullptr,
            hosted.is_offline(id) ? Error::kafka_storage_error : Error::not_leader_or_follower};
}

LocalReplica find_local_replica(Call const& call, AclOperation operation, std::string const& topic,
                                std::int32_t index)
{
    if (Error const denial = call.authorize_topic(operation, topic); denial != Error::none)
        return {{}, nullptr, denial};
    return find_local_replica(call, call.topic_id(topic), index);
}

LeaderHint current_leader_of(Call const& call, TopicPartition partition)
{
    if (Partition const* const replica = call.broker().replicas().partition(partition))
        return replica->leader_hint();
    return ImageLeaders(call.image()).leader_of(partition).value_or(LeaderHint{});
}

BatchRef local_batch_at(Call const& call, TopicPartition partition, Offset offset)
{
    std::vector<BatchRef> batches;
    if (Partition const* const replica = call.broker().replicas().partition(partition))
        replica->log().read(call.env(), offset, replica->log().end(), 0, true, batches);
    return batches.empty() ? BatchRef{} : batches.front();
}

}  // namespace odradek::kafka::serving
