// What a group coordinator decides of groups, their members and their offsets. `member` is what a
// member's client is called; `who`, whoever asks for something.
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

// `reason` is one of a member's ("billing[0] joins"), or begins with "it" where the member was
// spoken of just before.
struct GroupStateIs {
    std::string_view group;
    GroupState from;
    GroupState to;
    bool counts_epochs{false};  // A group of KIP-848; a classic one counts generations.
    std::int32_t generation{0};
    std::size_t members{0};
    std::string_view reason;
    // What was assigned in the same breath, and how much of it to another than before.
    struct Shared {
        std::int32_t partitions{0};
        std::int32_t moved{0};
    };
    std::optional<Shared> shared{};
};
sim::Note words_of(GroupStateIs const& is, sim::Who const& who);

struct PartitionsShared {
    std::string_view group;
    std::int32_t epoch{0};
    std::string_view assignor;
    std::size_t members{0};
    GroupStateIs::Shared shared;
    bool begins_epoch{false};  // That the epoch begins is told, too.
};
sim::Note words_of(PartitionsShared const& is, sim::Who const& who);

// By a classic group's leader.
struct PartitionsSharedByLeader {
    std::string_view group;
    std::string_view member;
    std::size_t partitions{0};
    std::size_t members{0};
    std::int32_t generation{0};
};
sim::Note words_of(PartitionsSharedByLeader const& is, sim::Who const& who);

struct AssignmentWaits {
    std::string_view group;
    std::int32_t epoch{0};
    sim::Duration since_last;
};
sim::Note words_of(AssignmentWaits const& is, sim::Who const& who);

struct ProtocolChanges {
    std::string_view group;
    bool to_consumer{false};  // From the classic protocol to KIP-848; else back.
    std::size_t members{0};
};
sim::Note words_of(ProtocolChanges const& is, sim::Who const& who);

// What members subscribe to by it.
struct ExpressionMeans {
    std::string_view group;
    std::string_view expression;
    std::size_t topics{0};
    std::string_view problem{};  // It is none.
};
sim::Note words_of(ExpressionMeans const& is, sim::Who const& who);

// -- Members

struct JoinRefused {
    std::string_view group;
    std::string_view member;
    Error error;
    std::size_t members{0};       // So many may be in the group, and are.
    std::string_view instance{};  // Somebody else is.
    std::string_view reason{};    // Instead of the error.
};
sim::Note words_of(JoinRefused const& is, sim::Who const& who);

struct SessionTimeoutRefused {
    std::string_view group;
    std::string_view member;
    sim::Duration asked;
    sim::Duration least;
    sim::Duration most;
};
sim::Note words_of(SessionTimeoutRefused const& is, sim::Who const& who);

enum class MemberStep : std::uint8_t {
    named,       // Is given an id to join with (KIP-394).
    never_came,  // Was given one, and has not joined.
    away,        // A static member goes, and has said that it will be back.
    back,        // It is, with a new id: who has the former one is fenced.
    not_back,    // Its new id could not be written: the former one counts again.
};
struct MemberSteps {
    std::string_view group;
    std::string_view member;
    MemberStep step;
    std::string_view instance{};
};
sim::Note words_of(MemberSteps const& is, sim::Who const& who);

struct MembersGone {
    std::string_view group;
    std::vector<std::string> const& members;
    std::string_view reason;
};
sim::Note words_of(MembersGone const& is, sim::Who const& who);

struct MemberFenced {
    std::string_view group;
    std::string_view member;
    std::int32_t epoch{0};
    std::int32_t comes_with{0};
};
sim::Note words_of(MemberFenced const& is, sim::Who const& who);

// A member of KIP-848 on its way to what it is to have.
struct MemberReconciled {
    std::string_view group;
    std::string_view member;
    std::int32_t epoch{0};
    std::size_t partitions{0};
    std::size_t revoking{0};
    bool waits{false};  // For what others have yet to give back.
};
sim::Note words_of(MemberReconciled const& is, sim::Who const& who);

// -- Offsets

struct CommitRefused {
    std::string_view group;
    sim::NodeId who;
    std::int32_t generation{-1};  // It does not say.
    bool counts_epochs{false};    // Then that is its member epoch.
    std::string_view transactional_id{};
    Error error;
};
sim::Note words_of(CommitRefused const& is, sim::Who const& who);

// It is replicated: it counts, or will when its transaction is committed.
struct OffsetCounts {
    std::string_view group;
    std::string_view topic;
    std::int32_t partition{0};
    Offset offset;
    ProducerId producer{no_producer};  // Of the transaction.
    enum class How : std::uint8_t { at_once, with_transaction, overtaken } how{How::at_once};
};
sim::Note words_of(OffsetCounts const& is, sim::Who const& who);

// As an operator asks.
struct OffsetsForgotten {
    std::string_view group;
    std::string_view topic{};  // Empty: all of them, and the group itself.
    std::int32_t partition{0};
};
sim::Note words_of(OffsetsForgotten const& is, sim::Who const& who);

struct OffsetsExpired {
    std::string_view group;
    std::size_t expired{0};
    std::size_t kept{0};
};
sim::Note words_of(OffsetsExpired const& is, sim::Who const& who);

// -- What only those know who have seen it all --------------------------------------------------

// Whoever is given something sees not that others have it yet.
struct StillOwned {
    struct Owner {
        std::string client;
        std::vector<std::string> partitions;
    };
    std::string_view group;
    std::vector<Owner> owners;
};
sim::Note words_of(StillOwned const& is, sim::Who const& who);

struct Commit {
    std::string by;  // A client, "a transaction"; empty: not told.
    std::int32_t generation{-1};
    Offset offset;
    bool counts_epochs{false};  // Then `generation` is one.
};
struct CommitMoves {
    std::string_view partition;
    Commit const& now;
    Commit const* before{nullptr};
};
sim::Note words_of(CommitMoves const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
