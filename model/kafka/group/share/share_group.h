// A share group as its group coordinator stores it in __consumer_offsets (KIP-932). Each nested
// struct is the value of one record type. Source: ShareGroup, ShareGroupMember,
// ShareGroup*{Key,Value}.json.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/consumer_group_describe.h"
#include "model/base/record_bytes/byte_reader.h"
#include "model/kafka/group/group_extension.h"

namespace odradek::kafka::share {

using PartitionIds = std::set<TopicPartition>;

class ShareGroup final : public Group {
public:
    struct Subscription {
        std::string rack;
        std::string client_id;
        std::set<std::string> topics;

        bool operator==(Subscription const&) const = default;
    };
    struct CurrentAssignment {
        std::int32_t epoch{0};
        std::int32_t previous_epoch{-1};
        PartitionIds partitions;

        bool operator==(CurrentAssignment const&) const = default;
    };
    struct Metadata {
        std::int32_t epoch{0};
        std::uint64_t topics_hash{0};  // Unlike Kafka, not a Murmur3 hash.

        bool operator==(Metadata const&) const = default;
    };
    struct TargetMetadata {
        std::int32_t epoch{0};
        Instant computed_at{};  // Wall clock; 0 if unknown.

        bool operator==(TargetMetadata const&) const = default;
    };
    // The partitions that have state at the share coordinators.
    struct StatePartitions {
        PartitionIds initializing;
        PartitionIds initialized;
        std::set<TopicId> deleting;
        std::map<TopicId, std::string> names;
        // The wall-clock time at which this coordinator wrote or loaded the record. Not serialized.
        std::optional<Instant> replayed_at;

        bool operator==(StatePartitions const&) const = default;
    };

    ShareGroup(std::string group, std::int32_t epoch)
        : Group(std::move(group)), metadata{epoch}, target_metadata{epoch}
    {
    }

    Metadata metadata;
    TargetMetadata target_metadata;
    StatePartitions partitions;
    // By member ID:
    std::map<std::string, Subscription> members;
    std::map<std::string, PartitionIds> targets;
    std::map<std::string, CurrentAssignment> assignments;

    std::set<std::string> subscribed_topics() const;
    ConsumerGroupDescribeResponse describe() const;
    // The records that turn `old` into this group.
    std::vector<CoordinatorRecord> changes_since(ShareGroup const& old) const;
    // Returns false if the record deletes the group.
    bool replay(CoordinatorRecord const& record);

    GroupState state() const override
    {
        return members.empty() ? GroupState::empty : GroupState::stable;
    }
    ListedGroup listed() const override { return {id(), "share", state(), false}; }
    bool subscribes_to(std::string const& topic) const override
    {
        return subscribed_topics().contains(topic);
    }
    Error validate_delete() const override
    {
        return members.empty() ? Error::none : Error::non_empty_group;
    }
    void forget(std::vector<CoordinatorRecord>& records) const override;

    // A share group has no committed offsets.
    Error validate_commit(Commit const&, ProtocolSwitches const&) const override
    {
        return Error::group_id_not_found;
    }
    Error validate_fetch(std::string const&, std::int32_t) const override
    {
        return Error::group_id_not_found;
    }
    Error validate_offset_delete() const override { return Error::group_id_not_found; }
    std::int64_t* last_commit_of(std::string const&) override { return nullptr; }
    bool is_expired(OldOffset const&, ProtocolSwitches const&) const override { return false; }
};

// Parses a saved value after its version. `type` is 11, 12 or 15; the other types describe members.
sim::Ref<CoordinatorValue> decode_group_record(std::int16_t type, ByteReader& in);

class ShareGroupShard final : public ShardExtension {
public:
    explicit ShareGroupShard(KafkaVersion version)
        : first_epoch_(version >= KafkaVersion{4, 3} ? 1 : 0)
    {
    }
    std::unique_ptr<ShardExtension> clone() const override
    {
        return std::make_unique<ShareGroupShard>(*this);
    }

    ShareGroup* find(std::string const& group) override;
    ShareGroup copy_or_new(std::string const& group);
    std::vector<ListedGroup> list() const override;
    void apply(CoordinatorRecord const& record) override;
    void keep() override { before_.clear(); }
    void undo() override;

    std::map<std::string, ShareGroup> groups;
    // Session deadlines by group and member. Each entry has a timer, which may fire early.
    std::map<std::pair<std::string, std::string>, Instant> sessions;

private:
    std::int32_t first_epoch_;
    std::map<std::string, std::optional<ShareGroup>> before_;  // For undo().
};

}  // namespace odradek::kafka::share
