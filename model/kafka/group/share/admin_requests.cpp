// The validation and the first step of admin requests for share groups.
#include <algorithm>
#include <utility>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/share_coordinator.h"
#include "model/base/words/share/coordinator.h"
#include "model/kafka/group/group_metadata.h"
#include "model/kafka/group/share/share_groups.h"

namespace odradek::kafka::share {

namespace {

PartitionIds extract_topic(PartitionIds& ids, TopicId topic)
{
    auto const first = ids.lower_bound({topic, 0});
    auto const end = ids.upper_bound({topic, INT32_MAX});
    PartitionIds taken(first, end);
    ids.erase(first, end);
    return taken;
}

// An unfinished deletion records only the topic, so its retry covers every partition.
void add_whole_topic(PartitionIds& ids, MetadataImage const& image, TopicId id)
{
    auto const topic = image.topic(id);
    for (std::int32_t index = 0; topic && index < topic->partition_count(); ++index)
        ids.insert({id, index});
}

// Adds a call whose result goes to the last row of the response.
void add_call_for_row(GroupOperation& operation, ShareStatePartition data)
{
    operation.partitions.push_back(std::move(data));
    operation.rows.push_back(operation.admin.offsets.size() - 1);
}

}  // namespace

Error ShareGroups::validate(ShareGroupAdminRequest const& message) const
{
    if (!has_share_groups(at_.version, at_.config, at_.image))
        return Error::unsupported_version;
    auto const [entry, error] = find(message.group);
    if (message.operation == ShareAdminOperation::describe_offsets)
        return message.all_partitions ? error : Error::none;
    if (message.group.empty())
        return Error::invalid_group_id;
    if (entry == nullptr)
        return error;
    if (ShareGroup const* const group = shard_of(*entry).find(message.group))
        return message.operation == ShareAdminOperation::describe ? Error::none
                                                                  : group->validate_delete();
    bool const creates = message.operation == ShareAdminOperation::alter_offsets &&
                         at_.version >= KafkaVersion{4, 2} &&
                         entry->shard.any(message.group) == nullptr;
    return creates ? Error::none : Error::group_id_not_found;
}

void ShareGroups::administer(RequestId request, ShareGroupAdminRequest const& message)
{
    if (Error const error = validate(message); error != Error::none) {
        at_.out.note(
            words::ShareGroupRequestFails{message.group, to_string(message.operation), error});
        at_.out.reply(request, ShareGroupAdminResponse{error});
        return;
    }
    Entry* const entry = find(message.group).first;
    switch (message.operation) {
    case ShareAdminOperation::describe:
        at_.out.reply(request,
                      ShareGroupAdminResponse{
                          .description = shard_of(*entry).find(message.group)->describe()});
        return;
    case ShareAdminOperation::describe_offsets:
        return describe_offsets(request, message);
    case ShareAdminOperation::alter_offsets:
        return alter_offsets(request, message, *entry);
    case ShareAdminOperation::delete_offsets:
        return delete_offsets(request, message, *entry);
    }
}

void ShareGroups::describe_offsets(RequestId request, ShareGroupAdminRequest const& message)
{
    GroupOperation operation{GroupOperation::Kind::describe_offsets, message.group, request};
    for (ShareGroupOffset const& row : message.offsets) {
        operation.admin.offsets.push_back({row.topic, row.partition});
        if (auto const topic = at_.topic_id(row.topic))
            add_call_for_row(operation, {{*topic, row.partition}});
    }
    if (message.all_partitions)
        if (ShareGroup const* const group =
                shard_of(*find(message.group).first).find(message.group))
            for (TopicPartition const id : group->partitions.initialized)
                if (auto const topic = at_.image.topic(id.topic)) {
                    operation.admin.offsets.push_back({topic->name(), id.partition});
                    add_call_for_row(operation, {id});
                }
    start(std::move(operation));
}

void ShareGroups::alter_offsets(RequestId request, ShareGroupAdminRequest const& message,
                                Entry& entry)
{
    GroupOperation operation{GroupOperation::Kind::alter_offsets, message.group, request};
    ShareGroup group = shard_of(entry).copy_or_new(message.group);
    if (proposed_fix(at_.switches[rule::share_initialization_idempotent]) ||
        fixed_or_hit(proposed_fix(at_.switches[rule::share_reset_bumps_epoch]),
                     "share-reset-bumps-epoch", {.group = message.group}))
        ++group.metadata.epoch;
    for (ShareGroupOffset const& row : message.offsets) {
        operation.admin.offsets.push_back(row);
        auto const topic = at_.image.topic(row.topic);
        if (!topic || row.partition < 0 || row.partition >= topic->partition_count())
            operation.admin.offsets.back().error = Error::unknown_topic_or_partition;
        else
            add_call_for_row(operation, {{topic->id(), row.partition},
                                         {group.metadata.epoch, no_epoch, row.start}});
    }
    mark_initializing(group, operation.partitions);
    write(entry, std::move(group), deferred(std::move(operation)));
}

void ShareGroups::delete_offsets(RequestId request, ShareGroupAdminRequest const& message,
                                 Entry& entry)
{
    GroupOperation operation{GroupOperation::Kind::delete_offsets, message.group, request};
    ShareGroup group = shard_of(entry).copy_or_new(message.group);
    for (ShareGroupOffset const& row : message.offsets) {
        operation.admin.offsets.push_back({row.topic});
        PartitionIds ids;
        if (auto const topic = at_.topic_id(row.topic)) {
            ids = extract_topic(group.partitions.initialized, *topic);
            if (ids.empty() && group.partitions.deleting.contains(*topic))
                add_whole_topic(ids, at_.image, *topic);
        }
        if (ids.empty())
            operation.admin.offsets.back().error = Error::unknown_topic_or_partition;
        for (TopicPartition const id : ids) {
            group.partitions.deleting.insert(id.topic);
            add_call_for_row(operation, {id});
        }
    }
    record_deletion(entry, std::move(group), std::move(operation));
}

bool ShareGroups::delete_group(RequestId request, std::string const& id)
{
    Entry* const entry = find(id).first;
    if (entry == nullptr || shard_of(*entry).find(id) == nullptr)
        return false;
    GroupOperation operation{GroupOperation::Kind::delete_group, id, request};
    ShareGroup group = shard_of(*entry).copy_or_new(id);
    if (Error const error = group.validate_delete(); error != Error::none) {
        fail(operation, error);
        return true;
    }
    PartitionIds ids = std::exchange(group.partitions.initialized, {});
    ids.merge(std::exchange(group.partitions.initializing, {}));
    for (TopicId const topic : std::exchange(group.partitions.deleting, {}))
        add_whole_topic(ids, at_.image, topic);
    for (TopicPartition const partition : ids) {
        group.partitions.deleting.insert(partition.topic);
        operation.partitions.push_back({partition});
    }
    record_deletion(*entry, std::move(group), std::move(operation));
    return true;
}

// Writes the record that marks the topics as being deleted. That alone discards their share state:
// even if the write times out, a later heartbeat may initialize the partitions again.
void ShareGroups::record_deletion(Entry& entry, ShareGroup group, GroupOperation operation)
{
    report(Event::deleting, operation);
    if (group.partitions.replayed_at)  // A retry writes the record again.
        group.partitions.replayed_at = at_.env.wall;
    write(entry, std::move(group), deferred(std::move(operation)));
}

void ShareGroups::on_topics_deleted(std::vector<TopicId> const& topics)
{
    for (Entry& entry : entries())
        for (ListedGroup const& listed : shard_of(entry).list()) {
            ShareGroup group = shard_of(entry).copy_or_new(listed.group);
            for (TopicId const topic : topics) {
                extract_topic(group.partitions.initializing, topic);
                extract_topic(group.partitions.initialized, topic);
                group.partitions.deleting.erase(topic);
                group.partitions.names.erase(topic);
            }
            write(entry, std::move(group));
        }
}

}  // namespace odradek::kafka::share
