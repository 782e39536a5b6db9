#include "model/kafka/group/group_records.h"

#include "model/base/messages/groups/join_group.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/flexible_fields.h"
#include "model/kafka/group/classic_group.h"

namespace odradek::kafka {

namespace {

constexpr std::int16_t offset_key_version = 1;
constexpr std::int16_t group_key_version = 2;
constexpr std::int16_t group_value_version = 3;
constexpr std::int16_t assignment_version = 0;

void put_nullable(std::string& bytes, std::string const& text)
{
    if (text.empty())
        put_i16(bytes, -1);
    else
        put_string(bytes, text);
}
void put_content(std::string& bytes, std::string const& content)
{
    put_i32(bytes, static_cast<std::int32_t>(content.size()));
    bytes += content;
}

std::string name_in(TopicNames const& names, TopicId id)
{
    for (auto const& [known, name] : names)
        if (known == id)
            return name;
    return {};
}

std::string offset_key(std::string const& group, std::string const& topic, std::int32_t partition)
{
    std::string key;
    put_i16(key, offset_key_version);
    put_string(key, group);
    put_string(key, topic);
    put_i32(key, partition);
    return key;
}

std::string group_key(std::string const& group)
{
    std::string key;
    put_i16(key, group_key_version);
    put_string(key, group);
    return key;
}

std::uint32_t number_at(std::string const& bytes, std::size_t at, std::size_t count)
{
    std::uint32_t number = 0;
    for (std::size_t i = 0; i < count; ++i)
        number = number << 8 | static_cast<unsigned char>(bytes[at + i]);
    return number;
}

}  // namespace

void put_consumer_partitions(std::string& bytes, std::vector<TopicPartition> const& partitions,
                             TopicNames const& names)
{
    std::vector<std::pair<TopicId, std::vector<std::int32_t>>> topics;
    for (TopicPartition const partition : partitions) {
        if (topics.empty() || topics.back().first != partition.topic)
            topics.emplace_back(partition.topic, std::vector<std::int32_t>{});
        topics.back().second.push_back(partition.partition);
    }
    put_i32(bytes, static_cast<std::int32_t>(topics.size()));
    for (auto const& [id, numbers] : topics) {
        put_string(bytes, name_in(names, id));
        put_i32(bytes, static_cast<std::int32_t>(numbers.size()));
        for (std::int32_t const number : numbers)
            put_i32(bytes, number);
    }
}

std::string assignment_bytes(std::vector<TopicPartition> const& partitions, TopicNames const& names,
                             std::int16_t version)
{
    std::string bytes;
    put_i16(bytes, version);
    put_consumer_partitions(bytes, partitions, names);
    put_i32(bytes, -1);  // UserData
    return bytes;
}

std::string subscription_bytes(ConsumerSubscription const& subscription, TopicNames const& names,
                               std::optional<std::string> const& user_data)
{
    if (subscription.original.value)
        return subscription.original.value->data;
    std::string bytes;
    put_i16(bytes, consumer_protocol_version);
    put_i32(bytes, static_cast<std::int32_t>(subscription.topics.size()));
    for (std::string const& topic : subscription.topics)
        put_string(bytes, topic);
    if (user_data)
        put_content(bytes, *user_data);
    else
        put_i32(bytes, -1);
    put_consumer_partitions(bytes, subscription.owned, names);
    put_i32(bytes, subscription.generation);
    put_nullable(bytes, subscription.rack);
    return bytes;
}

std::string OffsetCommitValue::bytes() const
{
    std::string bytes;
    if (is.expires_at != Instant::never()) {  // Only version 1 has that field.
        put_i16(bytes, 1);
        put_i64(bytes, is.offset.value);
        put_string(bytes, is.metadata);
        put_i64(bytes, is.committed_at.ms());
        put_i64(bytes, is.expires_at.ms());
        return bytes;
    }
    put_i16(bytes, flexible_ ? 4 : 3);
    FieldWriter to(bytes);
    to.int64(is.offset.value);
    to.int32(is.leader_epoch.value);
    if (flexible_)
        to.string(is.metadata);
    else
        put_string(bytes, is.metadata);
    to.int64(is.committed_at.ms());
    // The id of its topic would stand here, and clients commit by name.
    if (flexible_)
        put_no_tagged_fields(bytes);
    return bytes;
}

std::string GroupMetadataValue::bytes() const
{
    std::string bytes;
    put_i16(bytes, group_value_version);
    put_string(bytes, is.protocol_type);
    put_i32(bytes, is.generation);
    put_nullable(bytes, is.protocol);
    put_nullable(bytes, is.leader);
    put_i64(bytes, is.state_since.ns / 1'000'000);
    put_i32(bytes, static_cast<std::int32_t>(is.members.size()));
    for (ClassicMember const& member : is.members) {
        put_string(bytes, member.id);
        put_nullable(bytes, member.instance);
        put_string(bytes, member.client_id);
        put_string(bytes, member.host);
        put_i32(bytes, static_cast<std::int32_t>(member.rebalance_timeout.ns / 1'000'000));
        put_i32(bytes, static_cast<std::int32_t>(member.session_timeout.ns / 1'000'000));
        ConsumerSubscription const* const metadata = member.metadata(is.protocol);
        put_content(bytes,
                    metadata == nullptr ? std::string{} : subscription_bytes(*metadata, names));
        if (member.original_assignment.value)
            put_content(bytes, member.original_assignment.value->data);
        else if (member.assignment.empty())
            put_content(bytes, {});
        else
            put_content(bytes, assignment_bytes(member.assignment, names, assignment_version));
    }
    return bytes;
}

CoordinatorRecord offset_record(std::string const& group, std::string const& topic,
                                std::int32_t partition, OffsetAndMetadata value, bool flexible)
{
    return {group, offset_key(group, topic, partition),
            sim::share<OffsetCommitValue>(std::move(value), flexible)};
}

CoordinatorRecord offset_tombstone(std::string const& group, std::string const& topic,
                                   std::int32_t partition)
{
    return {group, offset_key(group, topic, partition), {}};
}

CoordinatorRecord group_record(ClassicGroup const& group,
                               std::vector<MemberAssignment> const& assignments, TopicNames names)
{
    ClassicGroup::Loaded is;
    is.protocol_type = group.protocol_type();
    is.generation = group.generation();
    is.protocol = group.protocol();
    is.leader = group.leader();
    is.state_since = group.state_since();
    for (auto const& [id, member] : group.members()) {
        ClassicMember& written = is.members.emplace_back(member);
        // Only what the chosen assignor needs is kept.
        std::erase_if(written.protocols, [&group](GroupProtocol const& protocol) {
            return protocol.name != group.protocol();
        });
        written.awaiting_join.reset();
        written.awaiting_sync.reset();
        written.is_new = false;
        written.last_commit = 0;
        written.expires = written.looked_at = Instant::never();
        written.assign({});
        for (MemberAssignment const& share : assignments)
            if (share.member_id == id)
                written.assign(share);
    }
    return {group.id(), group_key(group.id()),
            sim::share<GroupMetadataValue>(std::move(is), std::move(names))};
}

CoordinatorRecord group_tombstone(std::string const& group)
{
    return {group, group_key(group), {}};
}

void ClassicGroup::forget(std::vector<CoordinatorRecord>& records) const
{
    records.push_back(group_tombstone(id()));
}

OffsetCommitValue const* offset_of(CoordinatorRecord const& record)
{
    return dynamic_cast<OffsetCommitValue const*>(record.value.get());
}

GroupMetadataValue const* group_of(CoordinatorRecord const& record)
{
    return dynamic_cast<GroupMetadataValue const*>(record.value.get());
}

std::optional<OffsetKey> offset_key_of(CoordinatorRecord const& record)
{
    std::string const& key = record.key;
    if (key.size() < 4 || number_at(key, 0, 2) != offset_key_version)
        return std::nullopt;
    OffsetKey text;
    std::size_t const group = number_at(key, 2, 2);
    text.group = key.substr(4, group);
    std::size_t const topic = number_at(key, 4 + group, 2);
    text.topic = key.substr(6 + group, topic);
    text.partition = static_cast<std::int32_t>(number_at(key, 6 + group + topic, 4));
    return text;
}

}  // namespace odradek::kafka
