#include "model/kafka/group/share/share_group.h"

namespace odradek::kafka::share {

std::set<std::string> ShareGroup::subscribed_topics() const
{
    std::set<std::string> topics;
    for (auto const& [member, subscription] : members)
        topics.insert(subscription.topics.begin(), subscription.topics.end());
    return topics;
}

ConsumerGroupDescribeResponse ShareGroup::describe() const
{
    ConsumerGroupDescribeResponse result{Error::none,           id(),     state(), metadata.epoch,
                                         target_metadata.epoch, "simple", {}};
    for (auto const& [member, subscription] : members) {
        DescribedConsumer& described = result.members.emplace_back();
        described.member_id = member;
        described.rack = subscription.rack;
        described.client_id = subscription.client_id;
        described.host = "/" + subscription.client_id;
        described.topics.assign(subscription.topics.begin(), subscription.topics.end());
        if (auto const current = assignments.find(member); current != assignments.end()) {
            described.member_epoch = current->second.epoch;
            described.assignment.assign(current->second.partitions.begin(),
                                        current->second.partitions.end());
        }
    }
    return result;
}

ShareGroup* ShareGroupShard::find(std::string const& group)
{
    auto const found = groups.find(group);
    return found == groups.end() ? nullptr : &found->second;
}

ShareGroup ShareGroupShard::copy_or_new(std::string const& group)
{
    ShareGroup const* const known = find(group);
    return known == nullptr ? ShareGroup(group, first_epoch_) : *known;
}

std::vector<ListedGroup> ShareGroupShard::list() const
{
    std::vector<ListedGroup> result;
    for (auto const& [id, group] : groups)
        result.push_back(group.listed());
    return result;
}

void ShareGroupShard::apply(CoordinatorRecord const& record)
{
    ShareGroup const* const known = find(record.name);
    if (known == nullptr && !record.value)
        return;  // Compaction has removed the group's earlier records.
    if (!before_.contains(record.name))
        before_.emplace(record.name, known == nullptr ? std::nullopt : std::optional(*known));
    if (!groups.try_emplace(record.name, record.name, first_epoch_).first->second.replay(record))
        groups.erase(record.name);
}

void ShareGroupShard::undo()
{
    for (auto& [id, group] : std::exchange(before_, {}))
        if (group)
            groups.insert_or_assign(id, *std::move(group));
        else
            groups.erase(id);
}

}  // namespace odradek::kafka::share
