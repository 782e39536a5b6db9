// Trace events of the group coordinator: groups, members and offsets. `member` is the name of a
// member's client.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/group_state.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Groups

// The display text for the reason of a group event. The raw reason cannot change: scenarios match
// on it, and it is part of the outcome digest.
std::string group_reason_text(std::string_view reason);

// A group changes its state. `reason` names a member ("billing[0] joins"), or starts with "it" if
// the previous note named the member.
struct GroupStateIs {
    std::string_view group;
    GroupState from;
    GroupState to;
    bool counts_epochs{false};  // A group of KIP-848; a classic one counts generations.
    std::int32_t generation{0};
    std::size_t members{0};
    std::string_view reason;
    // The partitions assigned in the same event, and how many of them changed owner.
    struct Shared {
        std::int32_t partitions{0};
        std::int32_t moved{0};
    };
    std::optional<Shared> shared{};
};
sim::Note words_of(GroupStateIs const& event, sim::Who const& node_names);

// The coordinator has computed the target assignment of a KIP-848 group.
struct PartitionsShared {
    std::string_view group;
    std::int32_t epoch{0};
    std::string_view assignor;
    std::size_t members{0};
    GroupStateIs::Shared shared;
    bool begins_epoch{false};  // Another note reports the new epoch.
};
sim::Note words_of(PartitionsShared const& event, sim::Who const& node_names);

// The leader of a classic group has computed an assignment.
struct PartitionsSharedByLeader {
    std::string_view group;
    std::string_view member;
    std::size_t partitions{0};
    std::size_t members{0};
    std::int32_t generation{0};
};
sim::Note words_of(PartitionsSharedByLeader const& event, sim::Who const& node_names);

// The assignment is deferred, because the last one is too recent (KIP-1263).
struct AssignmentWaits {
    std::string_view group;
    std::int32_t epoch{0};
    sim::Duration since_last;
};
sim::Note words_of(AssignmentWaits const& event, sim::Who const& node_names);

struct ProtocolChanges {
    std::string_view group;
    bool to_consumer{false};  // From classic to KIP-848; false for the reverse.
    std::size_t members{0};
};
sim::Note words_of(ProtocolChanges const& event, sim::Who const& node_names);

// The coordinator has resolved a subscription pattern.
struct ExpressionMeans {
    std::string_view group;
    std::string_view expression;
    std::size_t topics{0};
    std::string_view problem{};  // Set if the pattern is invalid.
};
sim::Note words_of(ExpressionMeans const& event, sim::Who const& node_names);

// -- Members

struct JoinRefused {
    std::string_view group;
    std::string_view member;
    Error error;
    std::size_t members{0};       // The maximum group size, if it was reached.
    std::string_view instance{};  // The group.instance.id, if it is already in use.
    std::string_view reason{};    // If set, it is shown instead of the error.
};
sim::Note words_of(JoinRefused const& event, sim::Who const& node_names);

struct SessionTimeoutRefused {
    std::string_view group;
    std::string_view member;
    sim::Duration asked;  // The member's session timeout.
    sim::Duration least;  // group.min.session.timeout.ms
    sim::Duration most;   // group.max.session.timeout.ms
};
sim::Note words_of(SessionTimeoutRefused const& event, sim::Who const& node_names);

enum class MemberStep : std::uint8_t {
    named,       // Receives a member id to join with (KIP-394).
    never_came,  // Received a member id, but did not join.
    away,        // A static member leaves temporarily.
    back,        // It rejoins with a new id, and the old id is fenced.
    not_back,    // The new id could not be written, so the old one is restored.
};
struct MemberSteps {
    std::string_view group;
    std::string_view member;
    MemberStep step;
    std::string_view instance{};
};
sim::Note words_of(MemberSteps const& event, sim::Who const& node_names);

// The coordinator removes members from the group.
struct MembersGone {
    std::string_view group;
    std::vector<std::string> const& members;
    std::string_view reason;
};
sim::Note words_of(MembersGone const& event, sim::Who const& node_names);

struct MemberFenced {
    std::string_view group;
    std::string_view member;
    std::int32_t epoch{0};       // The member epoch that the coordinator expects.
    std::int32_t comes_with{0};  // The member epoch in the request.
};
sim::Note words_of(MemberFenced const& event, sim::Who const& node_names);

// A KIP-848 member moves towards its target assignment.
struct MemberReconciled {
    std::string_view group;
    std::string_view member;
    std::int32_t epoch{0};
    std::size_t partitions{0};
    std::size_t revoking{0};
    bool waits{false};  // Other members have yet to revoke some of its partitions.
};
sim::Note words_of(MemberReconciled const& event, sim::Who const& node_names);

// -- Offsets

struct CommitRefused {
    std::string_view group;
    sim::NodeId who;              // The sender of the request.
    std::int32_t generation{-1};  // -1 if the request has none.
    bool counts_epochs{false};    // `generation` is a member epoch.
    std::string_view transactional_id{};
    Error error;
};
sim::Note words_of(CommitRefused const& event, sim::Who const& node_names);

// An offset commit is replicated. It takes effect now, or when its transaction commits.
struct OffsetCounts {
    std::string_view group;
    std::string_view topic;
    std::int32_t partition{0};
    Offset offset;
    ProducerId producer{no_producer};  // Set for a transactional commit.
    // `overtaken`: a later commit supersedes this one.
    enum class How : std::uint8_t { at_once, with_transaction, overtaken } how{How::at_once};
};
sim::Note words_of(OffsetCounts const& event, sim::Who const& node_names);

// An admin request has deleted offsets.
struct OffsetsForgotten {
    std::string_view group;
    std::string_view topic{};  // Empty if the whole group is deleted.
    std::int32_t partition{0};
};
sim::Note words_of(OffsetsForgotten const& event, sim::Who const& node_names);

struct OffsetsExpired {
    std::string_view group;
    std::size_t expired{0};
    std::size_t kept{0};
};
sim::Note words_of(OffsetsExpired const& event, sim::Who const& node_names);

// -- Notes that need a global view of the run ---------------------------------------------------

// A member is assigned partitions that other members still own.
struct StillOwned {
    struct Owner {
        std::string client;
        std::vector<std::string> partitions;
    };
    std::string_view group;
    std::vector<Owner> owners;
};
sim::Note words_of(StillOwned const& event, sim::Who const& node_names);

struct Commit {
    std::string committer;  // A client, "a transaction", or empty if unknown.
    std::int32_t generation{-1};
    Offset offset;
    bool counts_epochs{false};  // `generation` is a member epoch.
};
// A partition's committed offset changes.
struct CommitMoves {
    std::string_view partition;
    Commit const& current;
    Commit const* previous{nullptr};
};
sim::Note words_of(CommitMoves const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
