#include "model/check/groups/committed_offsets.h"

#include "model/base/protocol/transaction_state.h"
#include "model/check/transactions/fates.h"
#include "model/kafka/coordinator/coordinator_record.h"
#include "model/kafka/group/group_records.h"

namespace odradek::kafka::check {

CommittedOffsets::CommittedOffsets(ClusterEnd const& end, Names const& names)
{
    std::map<std::string, TopicId> existing;  // A deleted topic's name can be reused.
    for (PartitionEnd const& partition : end.partitions)
        if (partition.partition.partition == 0)
            existing[names.topic(partition.partition.topic)] = partition.partition.topic;
    auto const id_of = [&](std::string const& topic) {
        auto const found = existing.find(topic);
        return found != existing.end() ? found->second : names.topic_id(topic);
    };
    for (PartitionEnd const& partition : end.partitions) {
        if (names.topic(partition.partition.topic) != consumer_offsets_topic_name)
            continue;
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr || !leader->running) {
            complete_ = false;
            continue;
        }
        for (auto const& [batch, fate] : fates_of(*leader)) {
            if (fate != Fate::committed)
                continue;
            for_each_coordinator_record(*batch, [&](CoordinatorRecord const& record) {
                auto const key = offset_key_of(record);
                if (!key)
                    return;
                Key const place{key->group, {id_of(key->topic), key->partition}};
                if (OffsetCommitValue const* const value = offset_of(record)) {
                    offsets_[place] = value->is.offset;
                } else {
                    offsets_.erase(place);
                    complete_ = false;
                }
            });
        }
    }
}

std::optional<Offset> CommittedOffsets::of(std::string const& group, TopicPartition partition) const
{
    auto const known = offsets_.find({group, partition});
    return known != offsets_.end() ? std::optional(known->second) : std::nullopt;
}

}  // namespace odradek::kafka::check
