// The serialization and replay of a share group's records.

#include "model/base/protocol/topic_uuid.h"
#include "model/base/record_bytes/field_readers.h"
#include "model/base/record_bytes/flexible_fields.h"
#include "model/kafka/group/share/share_group.h"

namespace odradek::kafka::share {

namespace {

enum class GroupKeyType : std::int16_t {
    member = 10,
    metadata,
    target_metadata,
    target,
    assignment,
    partitions,
};

struct GroupValueWriter {
    std::string bytes;
    FieldWriter to{bytes};
    TaggedFields tagged;

    void put(PartitionIds const& ids, std::map<TopicId, std::string> const* names = nullptr)
    {
        std::map<TopicId, std::vector<std::int32_t>> topics;
        for (TopicPartition const id : ids)
            topics[id.topic].push_back(id.partition);
        to.array(topics, [&](auto const& topic) {
            to.uuid(uuid_of(topic.first));
            if (names != nullptr)
                to.string(names->at(topic.first));
            to.array(topic.second, [&](std::int32_t index) { to.int32(index); });
            put_no_tagged_fields(bytes);
        });
    }
    void put(ShareGroup::Subscription const& fields)
    {
        fields.rack.empty() ? to.null() : to.string(fields.rack);
        to.string(fields.client_id);
        to.string("/" + fields.client_id);
        to.array(fields.topics, [&](std::string const& topic) { to.string(topic); });
    }
    void put(ShareGroup::Metadata const& fields)
    {
        to.int32(fields.epoch);
        to.int64(static_cast<std::int64_t>(fields.topics_hash));
    }
    void put(ShareGroup::TargetMetadata const& fields)
    {
        to.int32(fields.epoch);
        if (fields.computed_at != Instant{})
            tagged.add(0, [&](FieldWriter& field) { field.int64(fields.computed_at.ms()); });
    }
    void put(ShareGroup::CurrentAssignment const& fields)
    {
        to.int32(fields.epoch);
        to.int32(fields.previous_epoch);
        to.int8(0);  // A member is always STABLE.
        put(fields.partitions);
    }
    void put(ShareGroup::StatePartitions const& fields)
    {
        put(fields.initializing, &fields.names);
        put(fields.initialized, &fields.names);
        to.array(fields.deleting, [&](TopicId topic) {
            to.uuid(uuid_of(topic));
            to.string(fields.names.at(topic));
            put_no_tagged_fields(bytes);
        });
    }
};

template <class Fields>
class ShareGroupValue final : public CoordinatorValue {
public:
    explicit ShareGroupValue(Fields value) : fields(std::move(value)) {}
    Fields fields;

    std::string bytes() const override
    {
        GroupValueWriter writer;
        writer.to.int16(0);
        writer.put(fields);
        writer.tagged.write_to(writer.bytes);
        return writer.bytes;
    }
};

struct GroupRecordList {
    std::string const& group;
    std::vector<CoordinatorRecord>& records;

    // Member IDs are never empty.
    void add(GroupKeyType type, std::string const& member = {},
             sim::Ref<CoordinatorValue> value = {}) const
    {
        std::string key;
        put_i16(key, static_cast<std::int16_t>(type));
        put_string(key, group);
        if (!member.empty())
            put_string(key, member);
        records.push_back({group, std::move(key), std::move(value)});
    }
    template <class Fields>
    void add_changed(GroupKeyType type, Fields const& old, Fields const& current) const
    {
        if (old != current)
            add(type, {}, sim::share<ShareGroupValue<Fields>>(current));
    }
    template <class Fields>
    void add_changed(GroupKeyType type, std::map<std::string, Fields> const& old,
                     std::map<std::string, Fields> const& current) const
    {
        for (auto const& [member, value] : current)
            if (auto const known = old.find(member); known == old.end() || known->second != value)
                add(type, member, sim::share<ShareGroupValue<Fields>>(value));
    }
};

template <class Fields>
void replay_into(Fields& field, CoordinatorRecord const& record)
{
    field =
        record.value ? static_cast<ShareGroupValue<Fields> const&>(*record.value).fields : Fields{};
}

template <class Fields>
void replay_into(std::map<std::string, Fields>& by_member, CoordinatorRecord const& record)
{
    // The key's type, the group ID and two lengths precede the member ID.
    std::string const member = record.key.substr(6 + record.name.size());
    if (record.value)
        replay_into(by_member[member], record);
    else
        by_member.erase(member);
}

}  // namespace

sim::Ref<CoordinatorValue> decode_group_record(std::int16_t type, ByteReader& in)
{
    auto const wrap = [](auto fields) {
        return sim::share<ShareGroupValue<decltype(fields)>>(std::move(fields));
    };
    if (GroupKeyType{type} == GroupKeyType::metadata)
        return wrap(ShareGroup::Metadata{in.i32()});
    if (GroupKeyType{type} == GroupKeyType::target_metadata)
        return wrap(ShareGroup::TargetMetadata{in.i32()});
    ShareGroup::StatePartitions partitions;
    partitions.replayed_at.emplace();
    auto const read_topics = [&](auto const& read_rest) {
        read_compact_array(in, [&] {
            TopicId const topic = read_topic_id(in);
            partitions.names[topic] = in.take(in.unsigned_varint() - 1, "a topic name");
            read_rest(topic);
            in.unsigned_varint();  // No tagged fields.
        });
    };
    for (PartitionIds* const ids : {&partitions.initializing, &partitions.initialized})
        read_topics([&](TopicId topic) {
            read_compact_array(in, [&] { ids->insert({topic, in.i32()}); });
        });
    read_topics([&](TopicId topic) { partitions.deleting.insert(topic); });
    return wrap(std::move(partitions));
}

std::vector<CoordinatorRecord> ShareGroup::changes_since(ShareGroup const& old) const
{
    std::vector<CoordinatorRecord> records;
    GroupRecordList const list{id(), records};
    for (auto const& [member, subscription] : old.members)
        if (!members.contains(member))
            for (auto const type :
                 {GroupKeyType::assignment, GroupKeyType::target, GroupKeyType::member})
                list.add(type, member);
    list.add_changed(GroupKeyType::member, old.members, members);
    list.add_changed(GroupKeyType::metadata, old.metadata, metadata);
    list.add_changed(GroupKeyType::target, old.targets, targets);
    list.add_changed(GroupKeyType::target_metadata, old.target_metadata, target_metadata);
    list.add_changed(GroupKeyType::assignment, old.assignments, assignments);
    list.add_changed(GroupKeyType::partitions, old.partitions, partitions);
    return records;
}

// Only an empty group can be deleted.
void ShareGroup::forget(std::vector<CoordinatorRecord>& records) const
{
    for (auto const type :
         {GroupKeyType::target_metadata, GroupKeyType::partitions, GroupKeyType::metadata})
        GroupRecordList{id(), records}.add(type);
}

bool ShareGroup::replay(CoordinatorRecord const& record)
{
    switch (GroupKeyType{ByteReader(record.key).i16()}) {
    case GroupKeyType::member:
        replay_into(members, record);
        break;
    case GroupKeyType::metadata:
        replay_into(metadata, record);
        return static_cast<bool>(record.value);
    case GroupKeyType::target_metadata:
        replay_into(target_metadata, record);
        break;
    case GroupKeyType::target:
        replay_into(targets, record);
        break;
    case GroupKeyType::assignment:
        replay_into(assignments, record);
        break;
    case GroupKeyType::partitions:
        replay_into(partitions, record);
        break;
    }
    return true;
}

}  // namespace odradek::kafka::share
