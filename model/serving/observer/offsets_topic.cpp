#include "model/serving/observer/offsets_topic.h"

#include "model/base/protocol/transaction_state.h"

namespace odradek::kafka::serving {

void OffsetsTopic::observe(Observation const& observation)
{
    coordinators_.see(observation);
    if (auto const* const created = get_if<TopicCreated>(&observation)) {
        if (created->name == consumer_offsets_topic_name)
            topic_ = created->topic;
    } else if (auto const* const change = get_if<PartitionChanged>(&observation)) {
        if (change->unclean)
            uncleanly_elected_.insert(change->partition);
    } else if (auto const* const leader = get_if<BecameLeader>(&observation)) {
        if (leader->partition.topic != topic_ || leader->high_watermark >= leader->log_end)
            return;
        BecameLeader& known = catching_up_.try_emplace(leader->partition, *leader).first->second;
        if (known.leader_epoch <= leader->leader_epoch)
            known = *leader;
    } else if (auto const* const moved = get_if<HighWatermarkAdvanced>(&observation)) {
        auto const known = catching_up_.find(moved->partition);
        if (known != catching_up_.end() && moved->as_leader &&
            moved->leader_epoch >= known->second.leader_epoch && moved->to >= known->second.log_end)
            catching_up_.erase(known);
    }
}

std::optional<TopicPartition> OffsetsTopic::partition_of(std::string const& group) const
{
    std::optional<std::int32_t> const index = coordinators_.partition_of(group);
    return topic_ && index ? std::optional(TopicPartition{*topic_, *index}) : std::nullopt;
}

bool OffsetsTopic::had_unclean_election(std::string const& group) const
{
    std::optional<TopicPartition> const partition = partition_of(group);
    return partition && uncleanly_elected_.contains(*partition);
}

bool OffsetsTopic::is_catching_up(std::string const& group) const
{
    std::optional<TopicPartition> const partition = partition_of(group);
    return partition && catching_up_.contains(*partition);
}

}  // namespace odradek::kafka::serving
