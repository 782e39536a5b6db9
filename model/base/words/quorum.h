// Trace events of the metadata quorum: elections, voter changes, the log and snapshots.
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

// -- Leadership

// A node's KRaft state in an epoch.
struct QuorumRole {
    enum class Kind : std::uint8_t {
        unattached,
        prospective,
        candidate,
        follower,
        leader,
        resigned
    };
    Kind kind{Kind::unattached};
    Epoch epoch;
    BrokerId leader{no_broker};  // Set for a follower.

    bool operator==(QuorumRole const&) const = default;
};
// For example, "is a candidate in epoch 2".
std::string text_of(QuorumRole const& role, sim::Who const& node_names);

// Winning an election and resigning have their own events, which give the reason.
struct QuorumRoleChanged {
    QuorumRole to;
    bool was_leader{false};
    bool is_observer{false};
};
sim::Note words_of(QuorumRoleChanged const& event, sim::Who const& node_names);

struct QuorumLeaderChosen {
    BrokerId self;
    Epoch epoch;
    std::vector<BrokerId> const& granting;  // Includes its own vote.
    std::size_t voters{0};
    Offset log_end;
};
sim::Note words_of(QuorumLeaderChosen const& event, sim::Who const& node_names);

struct QuorumLeaderResigns {
    Epoch epoch;
    std::string_view reason;
};
sim::Note words_of(QuorumLeaderResigns const& event, sim::Who const& node_names);

// This node learns that the leader has resigned.
struct LeaderStepsDown {
    BrokerId leader;
    Epoch epoch;
    sim::Duration wait;  // The delay before this node starts an election.
};
sim::Note words_of(LeaderStepsDown const& event, sim::Who const& node_names);

// The fetch timeout or the election timeout has expired.
struct LeaderOutOfSight {
    BrokerId leader{no_broker};  // no_broker if no leader is known.
    Epoch epoch;
};
sim::Note words_of(LeaderOutOfSight const& event, sim::Who const& node_names);

// Two different leaders are reported for one epoch.
struct LeadersContradict {
    BrokerId reported_leader;
    Epoch reported_epoch;
    BrokerId known_leader;
    Epoch epoch;
};
sim::Note words_of(LeadersContradict const& event, sim::Who const& node_names);

// A restarted node finds in its stored state that it was the leader.
struct LedBeforeRestart {
    Epoch epoch;
    bool leads_again{false};
};
sim::Note words_of(LedBeforeRestart const& event, sim::Who const& node_names);

// The log has a later epoch than the quorum-state file.
struct EpochFromLog {
    Epoch log_epoch;
    Epoch stored_epoch;
};
sim::Note words_of(EpochFromLog const& event, sim::Who const& node_names);

// -- Votes

// This node grants or rejects a vote. `stands` means that it is a candidate itself.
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
    Why reason{Why::granted};
    EpochAndOffset candidate_log_end;  // The end of the candidate's log.
    EpochAndOffset local_log_end;
};
sim::Note words_of(VoteAnswered const& event, sim::Who const& node_names);

// A vote request fails with an error.
struct VoteRefused {
    BrokerId candidate;
    Epoch epoch;
    bool pre_vote{false};
    Error error{};
    Epoch local_epoch;
};
sim::Note words_of(VoteRefused const& event, sim::Who const& node_names);

struct NotElected {
    enum class Why : std::uint8_t { refused, timeout };
    Epoch epoch;
    bool pre_vote{false};
    Why reason{Why::refused};
    std::optional<sim::Duration> backoff{};
};
sim::Note words_of(NotElected const& event, sim::Who const& node_names);

// A voter does not support pre-vote, so this node becomes a candidate immediately.
struct NoPreVotes {};
sim::Note words_of(NoPreVotes const& event, sim::Who const& node_names);

// -- Voter changes

struct VoterChangeRefused {
    enum class Change : std::uint8_t { add, remove };
    Change change{};
    BrokerId voter;
    Error error{};
    std::string_view message;
};
sim::Note words_of(VoterChangeRefused const& event, sim::Who const& node_names);

struct VoterChanges {
    enum class Step : std::uint8_t {
        asked,  // The leader checks the new voter's supported versions.
        added,  // It has caught up.
        removed,
        told,     // The voter sends its endpoints and supported versions to the leader.
        updated,  // The leader records that update.
        joins,    // Auto-join: the node asks to be added.
        replaces  // Auto-join: it asks to remove the voter that had its previous disk.
    };
    Step step{};
    BrokerId voter;
    std::size_t voters{0};    // The new number of voters.
    Offset effective_offset;  // The offset at which the change takes effect.
};
sim::Note words_of(VoterChanges const& event, sim::Who const& node_names);

// -- The metadata log

struct MetadataCommittedTo {
    Offset end;
};
sim::Note words_of(MetadataCommittedTo const& event, sim::Who const& node_names);

// The leader's response to a follower whose log does not match its own.
struct FollowerParts {
    BrokerId follower;
    EpochAndOffset log;                        // The end of the follower's log.
    std::optional<EpochAndOffset> common{};    // The end of the common prefix.
    std::optional<EpochAndOffset> snapshot{};  // The snapshot that it must fetch instead.
};
sim::Note words_of(FollowerParts const& event, sim::Who const& node_names);

// A follower truncates its diverging log.
struct MetadataLogCut {
    EpochAndOffset common_prefix_end;  // The end of the prefix shared with the leader.
    Offset from;
    Offset to;
};
sim::Note words_of(MetadataLogCut const& event, sim::Who const& node_names);

// The leader's diverging offset or high watermark is below this node's high watermark.
struct CommittedContradicted {
    Offset leader_offset;
    Offset high_watermark;
};
sim::Note words_of(CommittedContradicted const& event, sim::Who const& node_names);

struct AppendsDropped {
    std::size_t batches{0};
};
sim::Note words_of(AppendsDropped const& event, sim::Who const& node_names);

struct MetadataLogRepaired {
    Offset end;
    std::size_t batches{0};  // The incomplete or non-contiguous batches that are discarded.
    std::optional<Offset> segment{};  // Set if a whole non-contiguous segment is deleted.
};
sim::Note words_of(MetadataLogRepaired const& event, sim::Who const& node_names);

// A fatal problem with the metadata log.
struct MetadataLogUnusable {
    std::string_view reason;
};
sim::Note words_of(MetadataLogUnusable const& event, sim::Who const& node_names);

struct MetadataDiskFailed {
    std::string_view error;
};
sim::Note words_of(MetadataDiskFailed const& event, sim::Who const& node_names);

struct MetadataLogFormatted {
    DirectoryId directory;
};
sim::Note words_of(MetadataLogFormatted const& event, sim::Who const& node_names);

struct MetadataLogStarts {
    Offset log_start;
};
sim::Note words_of(MetadataLogStarts const& event, sim::Who const& node_names);

// -- Snapshots

struct SnapshotStep {
    enum class Step : std::uint8_t {
        written,      // Created locally from committed records.
        not_written,  // The disk write failed.
        fetched,      // Requested from the leader, which no longer has the earlier records.
        retried,      // The leader could not serve the requested chunk.
        complete,     // The log now starts at the snapshot's end.
        useless,      // It does not extend past the local log.
        loaded        // The node's state is restored from it.
    };
    Step step{};
    EpochAndOffset snapshot;
    std::uint64_t bytes{0};
    std::string_view disk_error;
    Error error{};   // From the leader's response.
    Offset log_end;  // Before this step.
};
sim::Note words_of(SnapshotStep const& event, sim::Who const& node_names);

struct SnapshotSent {
    BrokerId to;
    EpochAndOffset snapshot;
    std::uint64_t from{0};
    std::uint64_t end{0};
    std::uint64_t size{0};
};
sim::Note words_of(SnapshotSent const& event, sim::Who const& node_names);

struct SnapshotTorn {
    std::string_view file;
};
sim::Note words_of(SnapshotTorn const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
