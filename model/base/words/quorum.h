// What a node of the metadata quorum decides: who leads, who votes for whom, what its log has.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/directory_id.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Who leads

// What a node is in an epoch, for who does not know the names of KRaft's states.
struct QuorumRole {
    enum class Kind : std::uint8_t {
        unattached,
        prospective,
        candidate,
        follower,
        leader,
        resigned
    };
    Kind is{Kind::unattached};
    Epoch epoch;
    BrokerId leader{no_broker};  // A follower's.

    bool operator==(QuorumRole const&) const = default;
};
// "stands for leader in epoch 2", "follows controller-0, the leader of epoch 3"
std::string text_of(QuorumRole const& role, sim::Who const& who);

// Whoever is elected or resigns says so himself, and why.
struct QuorumRoleChanged {
    QuorumRole to;
    bool was_leader{false};
    bool is_observer{false};
};
sim::Note words_of(QuorumRoleChanged const& is, sim::Who const& who);

struct QuorumLeaderChosen {
    BrokerId self;
    Epoch epoch;
    std::vector<BrokerId> const& granting;  // Its own vote, too.
    std::size_t voters{0};
    Offset log_end;
};
sim::Note words_of(QuorumLeaderChosen const& is, sim::Who const& who);

struct QuorumLeaderResigns {
    Epoch epoch;
    std::string_view reason;
};
sim::Note words_of(QuorumLeaderResigns const& is, sim::Who const& who);

// Who leads says that another one is to.
struct LeaderStepsDown {
    BrokerId leader;
    Epoch epoch;
    sim::Duration wait;  // Before this node stands itself.
};
sim::Note words_of(LeaderStepsDown const& is, sim::Who const& who);

struct LeaderOutOfSight {
    BrokerId leader{no_broker};  // None: nobody is known to lead.
    Epoch epoch;
};
sim::Note words_of(LeaderOutOfSight const& is, sim::Who const& who);

// Two are said to lead one epoch.
struct LeadersContradict {
    BrokerId told;
    Epoch told_epoch;
    BrokerId known;
    Epoch epoch;
};
sim::Note words_of(LeadersContradict const& is, sim::Who const& who);

// A node that starts reads what it has written down.
struct LedBeforeRestart {
    Epoch epoch;
    bool leads_again{false};
};
sim::Note words_of(LedBeforeRestart const& is, sim::Who const& who);

struct EpochFromLog {
    Epoch last;
    Epoch stored;
};
sim::Note words_of(EpochFromLog const& is, sim::Who const& who);

// -- Votes

struct VoteAnswered {
    enum class Why : std::uint8_t {
        granted,
        log_is_behind,
        leads,
        follows,
        stands,
        has_led,
        has_voted
    };
    BrokerId candidate;
    Epoch epoch;
    bool pre_vote{false};
    Why why{Why::granted};
    EpochAndOffset log;  // The candidate's.
    EpochAndOffset own;
};
sim::Note words_of(VoteAnswered const& is, sim::Who const& who);

struct VoteRefused {
    BrokerId candidate;
    Epoch epoch;
    bool pre_vote{false};
    Error error{};
    Epoch own;
};
sim::Note words_of(VoteRefused const& is, sim::Who const& who);

struct NotElected {
    enum class Why : std::uint8_t { refused, timeout };
    Epoch epoch;
    bool pre_vote{false};
    Why why{Why::refused};
    std::optional<sim::Duration> backoff{};
};
sim::Note words_of(NotElected const& is, sim::Who const& who);

struct NoPreVotes {};
sim::Note words_of(NoPreVotes const& is, sim::Who const& who);

// -- Voters that change

struct VoterChangeRefused {
    enum class Change : std::uint8_t { add, remove };
    Change change{};
    BrokerId voter;
    Error error{};
    std::string_view message;
};
sim::Note words_of(VoterChangeRefused const& is, sim::Who const& who);

struct VoterChanges {
    enum class Step : std::uint8_t {
        asked,    // Whether it can do what the others do.
        added,    // It has caught up.
        removed,  // It is one of them no more.
        told,     // Its leader, by itself: where it listens and what it can do.
        updated,  // The leader writes that down.
        joins,    // Auto-join: it asks to be added,
        replaces  // or to remove the voter that had its previous disk.
    };
    Step step{};
    BrokerId voter;
    std::size_t voters{0};  // From now on,
    Offset from;            // where the log says so.
};
sim::Note words_of(VoterChanges const& is, sim::Who const& who);

// -- The metadata log

struct MetadataCommittedTo {
    Offset end;
};
sim::Note words_of(MetadataCommittedTo const& is, sim::Who const& who);

// What a leader answers who does not have the same log.
struct FollowerParts {
    BrokerId follower;
    EpochAndOffset log;
    std::optional<EpochAndOffset> common{};    // So far they are the same.
    std::optional<EpochAndOffset> snapshot{};  // What it needs instead.
};
sim::Note words_of(FollowerParts const& is, sim::Who const& who);

struct MetadataLogCut {
    EpochAndOffset common;  // With the leader.
    Offset from;
    Offset to;
};
sim::Note words_of(MetadataLogCut const& is, sim::Who const& who);

// For the leader less is committed than was.
struct CommittedContradicted {
    Offset leader;
    Offset committed;
};
sim::Note words_of(CommittedContradicted const& is, sim::Who const& who);

struct AppendsDropped {
    std::size_t batches{0};
};
sim::Note words_of(AppendsDropped const& is, sim::Who const& who);

struct MetadataLogRepaired {
    Offset end;
    std::size_t batches{0};           // Torn or loose, that are cut off;
    std::optional<Offset> segment{};  // or a whole segment that does not follow.
};
sim::Note words_of(MetadataLogRepaired const& is, sim::Who const& who);

// What a node cannot go on without.
struct MetadataLogUnusable {
    std::string_view why;
};
sim::Note words_of(MetadataLogUnusable const& is, sim::Who const& who);

struct MetadataDiskFailed {
    std::string_view error;  // Of the disk.
};
sim::Note words_of(MetadataDiskFailed const& is, sim::Who const& who);

struct MetadataLogFormatted {
    DirectoryId directory;
};
sim::Note words_of(MetadataLogFormatted const& is, sim::Who const& who);

struct MetadataLogStarts {
    Offset at;
};
sim::Note words_of(MetadataLogStarts const& is, sim::Who const& who);

// -- Snapshots of what it says

struct SnapshotStep {
    enum class Step : std::uint8_t {
        written,      // Here, of what was committed.
        not_written,  // The disk refuses it.
        fetched,      // From the leader, which no longer has what is before.
        retried,      // The leader has no such piece of it.
        complete,     // The log begins behind it.
        useless,      // It does not reach behind the log.
        loaded        // The node's state is what it says.
    };
    Step step{};
    EpochAndOffset snapshot;
    std::uint64_t bytes{0};
    std::string_view disk_error;
    Error error{};   // Of the leader.
    Offset log_end;  // Before that.
};
sim::Note words_of(SnapshotStep const& is, sim::Who const& who);

struct SnapshotSent {
    BrokerId to;
    EpochAndOffset snapshot;
    std::uint64_t from{0};
    std::uint64_t end{0};
    std::uint64_t size{0};
};
sim::Note words_of(SnapshotSent const& is, sim::Who const& who);

struct SnapshotTorn {
    std::string_view file;
};
sim::Note words_of(SnapshotTorn const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
