// The records of __consumer_offsets: a group's committed offset of a partition, and a classic group
// with its members. Source: org.apache.kafka.coordinator.group.GroupCoordinatorRecordHelpers,
// GroupCoordinatorRecordSerde; OffsetCommitKey.json, OffsetCommitValue.json, GroupMetadataKey.json,
// GroupMetadataValue.json, ConsumerProtocolSubscription.json, ConsumerProtocolAssignment.json.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/kafka/coordinator/coordinator_record.h"
#include "model/kafka/group/classic_member.h"

namespace odradek::kafka {

class ClassicGroup;

// What a group has committed of a partition.
struct OffsetAndMetadata {
    Offset offset;
    Epoch leader_epoch{no_epoch};
    std::string metadata;
    Instant committed_at;  // By the coordinator's wall clock.
    // Who committed it, for judges: not among the record's bytes.
    std::string member{};
    std::int32_t generation{no_generation};
    bool client_timestamp{false};          // OffsetCommit v1 has set `committed_at`.
    Instant expires_at{Instant::never()};  // Set by OffsetCommit v2 to v4.

    bool operator==(OffsetAndMetadata const&) const = default;
};

class OffsetCommitValue final : public CoordinatorValue {
public:
    // `flexible`: in version 4 of the record, as since 4.1.
    explicit OffsetCommitValue(OffsetAndMetadata value, bool flexible = false)
        : is(std::move(value)), flexible_(flexible)
    {
    }
    OffsetAndMetadata is;

    std::string bytes() const override;

private:
    bool flexible_;
};

using TopicNames = std::vector<std::pair<TopicId, std::string>>;

class GroupMetadataValue final : public CoordinatorValue {
public:
    GroupMetadataValue(StoredClassicGroup group, TopicNames topic_names)
        : is(std::move(group)), names(std::move(topic_names))
    {
    }
    StoredClassicGroup is;
    TopicNames names;  // Of what is assigned.

    std::string bytes() const override;
};

inline constexpr std::int16_t consumer_protocol_version = 3;
// ConsumerProtocolSubscription, as a member of the classic protocol sends it.
std::string subscription_bytes(ConsumerSubscription const& subscription, TopicNames const& names,
                               std::optional<std::string> const& user_data = {});
// ConsumerProtocolAssignment.
std::string assignment_bytes(std::vector<TopicPartition> const& partitions, TopicNames const& names,
                             std::int16_t version);
// Appends partitions by topic, as both of these messages have them.
void put_consumer_partitions(std::string& bytes, std::vector<TopicPartition> const& partitions,
                             TopicNames const& names);

CoordinatorRecord offset_record(std::string const& group, std::string const& topic,
                                std::int32_t partition, OffsetAndMetadata value,
                                bool flexible = false);
CoordinatorRecord offset_tombstone(std::string const& group, std::string const& topic,
                                   std::int32_t partition);
CoordinatorRecord group_record(ClassicGroup const& group,
                               std::vector<MemberAssignment> const& assignments, TopicNames names);
CoordinatorRecord group_tombstone(std::string const& group);

// Null: not of that kind, or a tombstone.
OffsetCommitValue const* offset_of(CoordinatorRecord const& record);
GroupMetadataValue const* group_of(CoordinatorRecord const& record);
// What a key of an offset says; nothing: the key is of a group.
struct OffsetKey {
    std::string group;
    std::string topic;
    std::int32_t partition{0};
};
std::optional<OffsetKey> offset_key_of(CoordinatorRecord const& record);

}  // namespace odradek::kafka
