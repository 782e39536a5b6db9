// What becomes of consumer groups and their offsets, as facts (observations.h).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "model/base/protocol/group_state.h"
#include "model/base/protocol/types.h"
#include "model/base/record/record.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::kafka {

// An external client joins the group, or commits for it, for the first time.
struct ExternalGroupUse {
    std::string group;
};
DESCRIBE(ExternalGroupUse, group)

// A coordinator has a group in another state.
struct GroupStateChanged {
    BrokerId broker;
    std::string group;
    std::int32_t generation{0};
    GroupState from{GroupState::empty};
    GroupState to{GroupState::empty};
    std::uint64_t members{0};
    std::string reason;
};
DESCRIBE(GroupStateChanged, broker, group, generation, from, to, members, reason)

// A coordinator has assigned the partitions of a group anew (KIP-848).
struct TargetAssigned {
    BrokerId broker;
    std::string group;
    std::int32_t epoch{0};  // Of the group, and of the assignment now.
    std::string assignor;
    bool alike{false};  // All members subscribe to the same topics.
    std::int32_t partitions{0};
    std::vector<std::int32_t> held;  // By member, what it had of them in the assignment before.
    std::int32_t moved{0};           // From one of these members to another.
};
DESCRIBE(TargetAssigned, broker, group, epoch, assignor, alike, partitions, held, moved)

enum class RemovalReason : std::uint8_t {
    left,
    session_expired,
    rebalance_timeout,
    replaced,  // By another member with its group.instance.id.
    group_full,
};
constexpr char const* to_string(RemovalReason reason)
{
    constexpr std::array names{"left", "session expired", "rebalance timeout", "replaced",
                               "group full"};
    return names.at(static_cast<std::size_t>(reason));
}

// A coordinator has removed a member. Others may get its partitions before it learns of that.
struct GroupMemberRemoved {
    BrokerId broker;
    std::string group;
    std::string member;
    RemovalReason reason{};
};
DESCRIBE(GroupMemberRemoved, broker, group, member, reason)

// A consumer is another kind of member of its group (KIP-848).
struct MembershipChanged {
    std::uint32_t client{0};
    std::string group;
    std::int32_t generation{0};  // The member's epoch.
    MembershipState from{MembershipState::unsubscribed};
    MembershipState to{MembershipState::unsubscribed};
};
DESCRIBE(MembershipChanged, client, group, generation, from, to)

// A coordinator counts a commit: it is replicated, and decided if it is of a transaction.
struct OffsetCommitted {
    BrokerId broker;
    std::string group;
    std::string member;  // Empty: not told, or of a transaction.
    std::int32_t generation{-1};
    TopicPartition partition;
    Offset offset;
    bool transactional{false};
    // The record of the coordinator's log that says so: who leads it next may count it again.
    // Unknown: of a transaction.
    Epoch record_epoch{no_epoch};
    Offset record_end{no_offset};
};
DESCRIBE(OffsetCommitted, broker, group, member, generation, partition, offset, transactional,
         record_epoch, record_end)

// onPartitionsAssigned: from here on a consumer owns what it did not have, and keeps the rest.
struct PartitionsAssigned {
    std::uint32_t client{0};
    std::string group;
    std::int32_t generation{0};
    std::string member;
    std::vector<TopicPartition> added;
    std::vector<TopicPartition> owned;  // All of them, ascending.
    bool at_most_once{false};           // How the application commits.

    bool is_manual() const { return member.empty() && generation < 0; }  // By assign().
};
DESCRIBE(PartitionsAssigned, client, group, generation, member, added, owned, at_most_once)

// onPartitionsRevoked: it gives them back, and is still a member.
struct PartitionsRevoked {
    std::uint32_t client{0};
    std::string group;
    std::int32_t generation{0};
    std::vector<TopicPartition> partitions;
};
DESCRIBE(PartitionsRevoked, client, group, generation, partitions)

// onPartitionsLost: others may have had them for long.
struct PartitionsLost {
    std::uint32_t client{0};
    std::string group;
    std::vector<TopicPartition> partitions;
};
DESCRIBE(PartitionsLost, client, group, partitions)

struct CommitOffset {
    TopicPartition partition;
    Offset offset;

    bool operator==(CommitOffset const&) const = default;
};
DESCRIBE(CommitOffset, partition, offset)

// A consumer was told that its commit counts.
struct OffsetsAcknowledged {
    std::uint32_t client{0};
    std::string group;
    std::int32_t generation{-1};
    std::vector<CommitOffset> offsets;
    bool automatic{false};
};
DESCRIBE(OffsetsAcknowledged, client, group, generation, offsets, automatic)

// A consumer goes on where its group has committed.
struct PositionFromCommitted {
    std::uint32_t client{0};
    std::string group;
    TopicPartition partition;
    Offset offset;
};
DESCRIBE(PositionFromCommitted, client, group, partition, offset)

// An application is done with records that poll() gave it.
struct RecordsProcessed {
    std::uint32_t client{0};
    std::string group;
    TopicPartition partition;
    Offset from;
    Offset to;
};
DESCRIBE(RecordsProcessed, client, group, partition, from, to)

// An operator had a coordinator forget what a group has committed of a partition.
struct OffsetDeleted {
    BrokerId broker;
    std::string group;
    TopicPartition partition;
};
DESCRIBE(OffsetDeleted, broker, group, partition)

// A coordinator forgets what a group has committed of a partition, as nobody has needed it for
// offsets.retention.minutes.
struct OffsetExpired {
    BrokerId broker;
    std::string group;
    TopicPartition partition;
    sim::Duration retention;
};
DESCRIBE(OffsetExpired, broker, group, partition, retention)

// A consumer goes on elsewhere: its application says so, or the leader's log ends or parts from
// what it has read before its position (KIP-320).
struct PositionMoved {
    std::uint32_t client{0};
    TopicPartition partition;
    Offset from{no_offset};
    Offset to;
    bool truncated{false};
};
DESCRIBE(PositionMoved, client, partition, from, to, truncated)

// An application makes a record of each that poll() gave it: in order, with numbers from
// `first_number` on.
struct RecordsTransformed {
    std::uint32_t client{0};
    std::string group;
    TopicPartition partition;
    Offset from;
    Offset to;
    std::vector<BatchRef> batches;
    std::uint64_t first_number{0};
    bool exactly_once{false};  // In a transaction with what is committed of offsets.
};
DESCRIBE(RecordsTransformed, client, group, partition, from, to, batches, first_number,
         exactly_once)

// sendOffsetsToTransaction() has returned: these count for the group when the transaction does.
struct OffsetsInTransaction {
    std::uint32_t client{0};
    std::uint64_t number{0};  // The transaction's.
    std::string group;
    std::int32_t generation{-1};
    std::vector<CommitOffset> offsets;
};
DESCRIBE(OffsetsInTransaction, client, number, group, generation, offsets)

}  // namespace odradek::kafka
