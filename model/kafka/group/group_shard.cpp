#include "model/kafka/group/group_shard.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/protocol/transaction_state.h"
#include "model/base/record_bytes/control_record.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/group_records.h"

namespace odradek::kafka {

void GroupShard::replay(RecordBatch const& batch, std::uint64_t position)
{
    replay_offsets(offsets, batch, position);
    for_each_coordinator_record(batch, [&](CoordinatorRecord const& record) {
        if (offset_key_of(record)) {
            // A standalone consumer's commit implicitly creates a classic group.
            if (record.value && !consumer_groups.contains(record.name))
                groups.try_emplace(record.name, record.name);
        } else if (is_share_group_record(record)) {
            if (share)
                share->apply(record);
            if (record.value)
                groups.erase(record.name);
        } else if (is_of_consumer_group(record)) {
            kafka::replay(consumer_groups, record);
            if (record.value)
                groups.erase(record.name);
        } else if (GroupMetadataValue const* const value = group_of(record)) {
            groups.insert_or_assign(record.name, ClassicGroup::from_log(record.name, value->is));
        } else {
            groups.erase(record.name);
        }
    });
}

void GroupShard::replay_offsets(OffsetStore& to, RecordBatch const& batch,
                                std::uint64_t position) const
{
    if (EndTransactionMarker const* const marker = end_marker_of(batch)) {
        to.complete(batch.producer_id, marker->committed(), latest_wins);
        return;
    }
    ProducerId const transaction = batch.transactional ? batch.producer_id : no_producer;
    for_each_coordinator_record(
        batch, [&](CoordinatorRecord const& record) { to.apply(record, position, transaction); });
}

// A classic group has more state in memory than in its record, so the record does not replace it.
void GroupShard::apply(CoordinatorRecord const& record, std::uint64_t position,
                       ProducerId transaction)
{
    if (offsets.apply(record, position, transaction))
        return;
    if (is_share_group_record(record)) {
        share->apply(record);
    } else if (is_of_consumer_group(record)) {
        if (!before_.contains(record.name)) {
            ConsumerGroup const* const group = find_consumer(record.name);
            before_.emplace(record.name, group == nullptr ? std::nullopt : std::optional(*group));
        }
        kafka::replay(consumer_groups, record);
    } else if (!record.value) {
        if (auto group = groups.extract(record.name))
            removed_.push_back(std::move(group.mapped()));
    }
}

ClassicGroup* GroupShard::find(std::string const& group)
{
    auto const at = groups.find(group);
    return at == groups.end() ? nullptr : &at->second;
}

ConsumerGroup* GroupShard::find_consumer(std::string const& group)
{
    auto const at = consumer_groups.find(group);
    return at == consumer_groups.end() ? nullptr : &at->second;
}

Group* GroupShard::any(std::string const& group)
{
    if (ConsumerGroup* const consumer_group = find_consumer(group))
        return consumer_group;
    if (Group* const share_group = find_share(group))
        return share_group;
    return find(group);
}

std::size_t GroupShard::entries() const
{
    std::size_t count = groups.size() + consumer_groups.size() + (share ? share->list().size() : 0);
    for (auto const& [group, committed] : offsets.all())
        count += committed.size();
    return count;
}

void GroupShard::keep()
{
    if (share)
        share->keep();
    removed_.clear();
    before_.clear();
}

std::vector<std::string> GroupShard::undo()
{
    if (share)
        share->undo();
    std::vector<std::string> restored;
    for (auto& [id, group] : std::exchange(before_, {})) {
        if (!group) {
            consumer_groups.erase(id);
            continue;
        }
        // The group may have been downgraded to the classic protocol in the meantime.
        groups.erase(id);
        consumer_groups.insert_or_assign(id, std::move(*group));
        restored.push_back(id);
    }
    for (ClassicGroup& group : std::exchange(removed_, {})) {
        std::string const id = group.id();
        groups.try_emplace(id, std::move(group));
    }
    return restored;
}

ConsumerGroup* GroupShard::before(std::string const& group)
{
    auto const known = before_.find(group);
    return known == before_.end() || !known->second ? nullptr : &*known->second;
}

std::string GroupShard::difference(std::vector<BatchRef> const& log) const
{
    GroupShard replayed;
    replayed.latest_wins = latest_wins;
    std::uint64_t position = 0;
    for (BatchRef const& batch : log)
        replayed.replay(*batch, ++position);
    for (auto const& [group, logged] : replayed.offsets.all())
        for (auto const& [key, committed] : logged) {
            OffsetStore::Committed const* const in_memory = offsets.find(group, key);
            if (in_memory == nullptr || in_memory->is.offset != committed.is.offset)
                return fmt::format(
                    "group {} has committed {} for {}-{} in memory, but {} in the log", group,
                    in_memory == nullptr ? std::string("nothing")
                                         : fmt::format("offset {}", in_memory->is.offset.value),
                    key.topic, key.partition, committed.is.offset.value);
        }
    for (auto const& [group, known] : offsets.all())
        for (auto const& [key, committed] : known)
            if (replayed.offsets.find(group, key) == nullptr)
                return fmt::format("group {} has committed offsets that are not in the log", group);
    for (auto const& [id, group] : replayed.groups) {
        auto const in_memory = groups.find(id);
        if (in_memory == groups.end())
            return fmt::format("group {} is in the log but not in memory", id);
        if (in_memory->second.is(GroupState::stable) &&
            group.generation() != in_memory->second.generation())
            return fmt::format("group {} is stable in generation {}, but the log has generation {}",
                               id, in_memory->second.generation(), group.generation());
    }
    for (auto const& [id, group] : consumer_groups) {
        auto const logged = replayed.consumer_groups.find(id);
        std::string const difference = group.difference(
            logged == replayed.consumer_groups.end() ? ConsumerGroup(id) : logged->second);
        if (!difference.empty())
            return fmt::format("group {}: {}", id, difference);
    }
    for (auto const& [id, group] : replayed.consumer_groups)
        if (!consumer_groups.contains(id))
            return fmt::format("group {} is in the log but not in memory", id);
    return {};
}

}  // namespace odradek::kafka
