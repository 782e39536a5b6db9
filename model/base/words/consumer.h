// Trace events of a consumer: group membership, positions, fetches and application calls.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/words/reset_reason.h"
#include "model/base/words/topic_names.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// Events without parameters.
enum class ConsumerRemark : std::uint8_t {
    requests_group_metadata,  // As the group leader.
    unexpected_sync_error,
    commit_timed_out,
    uncommitted_is_skipped,
    // For applications that also produce:
    goes_back_to_committed,
    begins_anew,  // The application closes its clients and restarts.
};
sim::Note words_of(ConsumerRemark remark, sim::Who const& node_names);

// -- Group coordinator

// The consumer finds or loses its group coordinator.
struct CoordinatorNews {
    enum class Kind : std::uint8_t {
        found,
        not_found,
        disconnected,
        // Reasons to rediscover it: no response for a session timeout, or the coordinator moved.
        silent,
        refuses_heartbeat,
        refuses_join,
        refuses_sync,
        refuses_commit,
        refuses_fetch,  // OffsetFetch.
    };
    Kind kind{};
    std::string_view group;
    BrokerId broker{no_broker};  // The coordinator, if one was found.
    Error error{Error::none};    // The reason why there is no coordinator.
};
sim::Note words_of(CoordinatorNews const& event, sim::Who const& node_names);

// -- Membership

// The reason for joining, rejoining or leaving a group.
enum class MembershipReason : std::uint8_t {
    is_new,
    subscribes,
    other_topics_match,
    metadata_changed,
    group_rebalances,
    commit_in_rebalance,
    commit_refused,
    gave_back,  // It has revoked partitions for other members.
    fenced,
    unknown,          // UNKNOWN_MEMBER_ID
    generation_over,  // Its generation is stale.
    not_polled,
    polls_again,
    unsubscribes,
    closed,
};
struct MembershipStep {
    enum class Kind : std::uint8_t { joins, leaves, must_join_again };
    Kind kind{};
    std::string_view client;
    std::string_view group;
    MembershipReason reason{};
};
sim::Note words_of(MembershipStep const& event, sim::Who const& node_names);

struct MembershipError {
    enum class Kind : std::uint8_t {
        refused,                    // The consumer cannot join.
        over,                       // The coordinator has fenced the member.
        unassigned,                 // SyncGroup returned no assignment.
        stale_generation_response,  // The error refers to an earlier generation.
        instance_taken,
    };
    Kind kind{};
    std::string_view client;
    std::string_view group;
    std::int32_t generation{-1};
    Error error{Error::none};
    std::string_view instance{};  // The group.instance.id that another member took.
};
sim::Note words_of(MembershipError const& event, sim::Who const& node_names);

// A generation of the classic protocol, or an epoch of KIP-848.
struct Generation {
    std::int32_t number{-1};
    bool is_epoch{false};
};
// The member has joined a generation.
struct InGeneration {
    std::string_view client;
    std::string_view group;
    Generation generation;
    bool leads{false};
};
sim::Note words_of(InGeneration const& event, sim::Who const& node_names);

// -- Assignments

// The group leader's assignment for one member.
struct LeaderAssigns {
    std::string_view member;
    Partitions partitions;
};
sim::Note words_of(LeaderAssigns const& event, sim::Who const& node_names);

// A KIP-848 member receives its target assignment.
struct TargetGiven {
    std::string_view client;
    std::size_t partitions{0};
    std::size_t owned{0};
};
sim::Note words_of(TargetGiven const& event, sim::Who const& node_names);

// The member applies its new assignment.
struct AssignmentTaken {
    std::string_view client;
    std::string_view group;
    Generation generation;
    Partitions owned;
    std::vector<TopicPartition> const& added;  // A subset of `owned`.
};
sim::Note words_of(AssignmentTaken const& event, sim::Who const& node_names);

struct PartitionsGivenUp {
    std::string_view client;
    std::string_view group;
    Partitions partitions;
    bool revoked{false};  // Otherwise they are lost.
};
sim::Note words_of(PartitionsGivenUp const& event, sim::Who const& node_names);

// -- Commits
struct CommitFailed {
    std::string_view client;
    std::string_view group;
    std::size_t partitions{0};
    Error error{Error::none};
};
sim::Note words_of(CommitFailed const& event, sim::Who const& node_names);

// OffsetFetch has returned no offsets. Error::none means that a transactional commit is pending.
struct NoCommittedOffsets {
    std::string_view group;
    Error error{Error::none};
};
sim::Note words_of(NoCommittedOffsets const& event, sim::Who const& node_names);

// -- Positions
struct PositionReset {
    Partition partition;
    Offset offset;
    ResetReason reason{};
};
sim::Note words_of(PositionReset const& event, sim::Who const& node_names);

// The consumer resumes at the group's committed offset.
struct PositionCommitted {
    Partition partition;
    Offset offset;
    std::string_view group;
};
sim::Note words_of(PositionCommitted const& event, sim::Who const& node_names);

// auto.offset.reset is none.
struct ResetForbidden {
    Partition partition;
    ResetReason reason{};
};
sim::Note words_of(ResetForbidden const& event, sim::Who const& node_names);

// auto.offset.reset is by_duration, and no record is recent enough.
struct ResetFindsNothing {
    Partition partition;
    sim::Duration look_back;
    sim::Duration backoff;
};
sim::Note words_of(ResetFindsNothing const& event, sim::Who const& node_names);

struct PartitionError {
    enum class Kind : std::uint8_t { fetch, list_offsets, validation };
    Kind kind{};
    Partition partition;
    Error error{Error::none};
    Offset offset{no_offset};  // The fetch offset.
};
sim::Note words_of(PartitionError const& event, sim::Who const& node_names);

// The new leader's log diverges from the records that were consumed.
struct LogParts {
    Partition partition;
    Offset position;
    Epoch epoch;
    BrokerId leader;
    Epoch leader_epoch{no_epoch};  // The leader's latest epoch up to `epoch`, if any.
    Offset end_offset;             // The end offset of `leader_epoch`.
};
sim::Note words_of(LogParts const& event, sim::Who const& node_names);

// The topic was deleted and recreated.
struct TopicReplaced {
    Partition partition;
};
sim::Note words_of(TopicReplaced const& event, sim::Who const& node_names);

// -- Fetches

// The fetch session has failed, so the consumer starts a new one.
struct FetchSessionOver {
    Error error{Error::none};
};
sim::Note words_of(FetchSessionOver const& event, sim::Who const& node_names);

struct BatchCorrupt {
    Partition partition;
    Offset offset;
    BrokerId broker;
};
sim::Note words_of(BatchCorrupt const& event, sim::Who const& node_names);

// The consumer starts to fetch from a preferred read replica (KIP-392), or returns to the leader
// because the replica may lag, its selection has expired (`old`) or it is unavailable (`gone`).
struct ReadReplica {
    enum class Kind : std::uint8_t { chosen, lags, old, gone };
    Kind kind{};
    Partition partition;
    BrokerId replica;
    std::string_view rack{};
    sim::Duration duration{};
};
sim::Note words_of(ReadReplica const& event, sim::Who const& node_names);

// -- Application calls
struct Pauses {
    bool paused{false};  // False for resume().
    std::size_t partitions{0};
};
sim::Note words_of(Pauses const& event, sim::Who const& node_names);

struct Seeks {
    Partition partition;
    std::int64_t offset{0};  // -1: the end; -2: the beginning.
};
sim::Note words_of(Seeks const& event, sim::Who const& node_names);

// In order: the workload has ended, a close was requested, the consumer is no longer a member of
// its group, poll() threw, or the application restarts.
enum class StopReason : std::uint8_t { time_over, asked, no_member, throws, begins_anew };
struct ConsumerStops {
    StopReason reason{};
    std::uint64_t records{0};  // The total consumed.
};
sim::Note words_of(ConsumerStops const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
