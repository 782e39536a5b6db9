#include "model/base/words/quorum.h"

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

// Without `plain`, non-experts also see `line`.
sim::Note quorum_note(std::string line, std::optional<std::string> plain = {})
{
    sim::Note note{std::move(line)};
    note.plain = std::move(plain);
    note.about.push_back(subject(Matter::Kind::quorum));
    return note;
}

// Identifies a snapshot by end offset and epoch, like its file name.
std::string snapshot_name(EpochAndOffset id)
{
    return fmt::format("snapshot {}-{}", id.end_offset.value, id.epoch.value);
}

std::string log_end_text(EpochAndOffset log)
{
    return fmt::format("offset {} in epoch {}", log.end_offset.value, log.epoch.value);
}

char const* vote_kind_name(bool pre_vote) { return pre_vote ? "pre-vote" : "vote"; }

// "controller-1, the metadata quorum leader in epoch 3"
std::string quorum_leader_text(BrokerId leader, Epoch epoch, sim::Who const& node_names)
{
    return fmt::format("{}, the metadata quorum leader in epoch {}", name(leader, node_names),
                       epoch.value);
}

std::string quorum_role_explanation(QuorumRoleChanged const& event, sim::Who const& node_names)
{
    int const epoch = event.to.epoch.value;
    std::string const prefix =
        event.was_leader ? "no longer leads the metadata quorum and " : std::string{};
    switch (event.to.kind) {
    case QuorumRole::Kind::prospective:
        return prefix + "asks the other voters whether they would elect it (pre-vote)";
    case QuorumRole::Kind::candidate:
        return fmt::format("{}becomes a candidate for metadata quorum leader in epoch {}", prefix,
                           epoch);
    case QuorumRole::Kind::follower:
        return fmt::format("{}follows {}", prefix,
                           quorum_leader_text(event.to.leader, event.to.epoch, node_names));
    default:
        return fmt::format("{}has no known metadata quorum leader in epoch {}", prefix, epoch);
    }
}

std::string vote_rejection_reason(VoteAnswered const& event)
{
    switch (event.reason) {
    case VoteAnswered::Why::granted:
        break;
    case VoteAnswered::Why::log_is_behind:
        return fmt::format("the candidate's log ends at {}, the local log at {}",
                           log_end_text(event.candidate_log_end),
                           log_end_text(event.local_log_end));
    case VoteAnswered::Why::leads:
        return "this node is the leader";
    case VoteAnswered::Why::follows:
        return "this node already follows a leader";
    case VoteAnswered::Why::stands:
        return "this node is a candidate itself";
    case VoteAnswered::Why::has_led:
        return "this node has just resigned as leader";
    case VoteAnswered::Why::has_voted:
        return "this node has voted for another candidate or knows the leader";
    }
    return {};
}

}  // namespace

// -- Leadership

std::string text_of(QuorumRole const& role, sim::Who const& node_names)
{
    int const epoch = role.epoch.value;
    switch (role.kind) {
    case QuorumRole::Kind::prospective:
        return fmt::format("requests pre-votes in epoch {}", epoch);
    case QuorumRole::Kind::candidate:
        return fmt::format("is a candidate in epoch {}", epoch);
    case QuorumRole::Kind::follower:
        return fmt::format("follows {}, the leader of epoch {}", name(role.leader, node_names),
                           epoch);
    case QuorumRole::Kind::leader:
        return fmt::format("is the leader in epoch {}", epoch);
    case QuorumRole::Kind::resigned:
        return fmt::format("has resigned as leader of epoch {}", epoch);
    case QuorumRole::Kind::unattached:
        break;
    }
    return fmt::format("is unattached in epoch {}", epoch);
}

sim::Note words_of(QuorumRoleChanged const& event, sim::Who const& node_names)
{
    std::string line = text_of(event.to, node_names);
    if (event.was_leader)
        line =
            event.to.kind == QuorumRole::Kind::follower
                ? "is no longer the leader and " + line
                : fmt::format("is no longer the leader: epoch {} has begun", event.to.epoch.value);
    return with_variant(event.to.kind,
                        quorum_note(line + (event.is_observer ? ", as observer" : ""),
                                    quorum_role_explanation(event, node_names)));
}

sim::Note words_of(QuorumLeaderChosen const& event, sim::Who const& node_names)
{
    std::vector<BrokerId> others;
    for (BrokerId const voter : event.granting)
        if (voter != event.self)
            others.push_back(voter);
    std::string const votes =
        others.empty() ? "its own vote"
                       : fmt::format("{} of {} votes, its own and {} of {}", event.granting.size(),
                                     event.voters, others.size() == 1 ? "that" : "those",
                                     names(others, node_names));
    return quorum_note(
        fmt::format("elected leader of epoch {} with {} of {} votes; log end offset {}",
                    event.epoch.value, event.granting.size(), event.voters, event.log_end.value),
        fmt::format("is elected leader of the metadata quorum in epoch {} with {}; its log end "
                    "offset is {}",
                    event.epoch.value, votes, event.log_end.value));
}

sim::Note words_of(QuorumLeaderResigns const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format("resigns as leader of epoch {}: {}", event.epoch.value, event.reason),
        fmt::format("resigns as leader of the metadata quorum in epoch {}: {}", event.epoch.value,
                    event.reason));
}

sim::Note words_of(LeaderStepsDown const& event, sim::Who const& node_names)
{
    std::string const leader = name(event.leader, node_names);
    bool const at_once = event.wait == sim::Duration{};
    return quorum_note(
        fmt::format("{} resigns as leader of epoch {}: {}", leader, event.epoch.value,
                    at_once ? "starts an election immediately"
                            : fmt::format("waits {} for another candidate", brief(event.wait))),
        fmt::format("learns that {} has resigned, and {}", leader,
                    at_once ? "can start an election immediately"
                            : fmt::format("waits {} for another candidate", brief(event.wait))));
}

sim::Note words_of(LeaderOutOfSight const& event, sim::Who const& node_names)
{
    if (event.leader == no_broker)
        return quorum_note(
            fmt::format("election timeout: no known leader in epoch {}", event.epoch.value),
            "has found no metadata quorum leader within the election timeout");
    return quorum_note(fmt::format("no fetch from {}, the leader of epoch {}, has succeeded within "
                                   "the timeout",
                                   name(event.leader, node_names), event.epoch.value),
                       fmt::format("has received no response within the fetch timeout from {}",
                                   quorum_leader_text(event.leader, event.epoch, node_names)));
}

sim::Note words_of(LeadersContradict const& event, sim::Who const& node_names)
{
    return quorum_note(
        fmt::format("halts: a message names {} as the leader of epoch {}, but this node has {} as "
                    "the leader of epoch {}",
                    name(event.reported_leader, node_names), event.reported_epoch.value,
                    name(event.known_leader, node_names), event.epoch.value),
        fmt::format("halts: a message names {} as the metadata quorum leader in epoch {}, but it "
                    "has {} as the leader of epoch {}",
                    name(event.reported_leader, node_names), event.reported_epoch.value,
                    name(event.known_leader, node_names), event.epoch.value));
}

sim::Note words_of(LedBeforeRestart const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format("was the leader of epoch {} before the restart{}", event.epoch.value,
                    event.leads_again ? " and resumes as leader" : " and resigns"),
        fmt::format("led the metadata quorum in epoch {} before it was restarted, and "
                    "{}",
                    event.epoch.value,
                    event.leads_again ? "resumes as leader without an election" : "resigns"));
}

sim::Note words_of(EpochFromLog const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format("the last epoch in the log is {}, later than {} in quorum-state",
                    event.log_epoch.value, event.stored_epoch.value),
        fmt::format(
            "finds epoch {} in its metadata log, although its quorum-state file has only epoch {}",
            event.log_epoch.value, event.stored_epoch.value));
}

// -- Votes

sim::Note words_of(VoteAnswered const& event, sim::Who const& node_names)
{
    bool const votes = event.reason == VoteAnswered::Why::granted;
    std::string const candidate = name(event.candidate, node_names);
    std::string const reason = votes ? std::string{} : ": " + vote_rejection_reason(event);
    char const* const decision = event.pre_vote ? votes ? "would vote" : "would not vote"
                                 : votes        ? "votes"
                                                : "does not vote";
    return with_variant(
        event.reason,
        quorum_note(fmt::format("{} for {} {} epoch {}{}", decision, candidate,
                                event.pre_vote ? "after" : "in", event.epoch.value, reason),
                    event.pre_vote ? fmt::format("{} for {}{}", decision, candidate, reason)
                                   : fmt::format("{} for {} as leader of the metadata quorum "
                                                 "in epoch {}{}",
                                                 decision, candidate, event.epoch.value, reason)));
}

sim::Note words_of(VoteRefused const& event, sim::Who const& node_names)
{
    if (event.error == Error::invalid_voter_key)
        return quorum_note(fmt::format(
            "the vote request from {} is addressed to a different voter: INVALID_VOTER_KEY",
            name(event.candidate, node_names)));
    std::string const candidate = name(event.candidate, node_names);
    return quorum_note(
        fmt::format("rejects the {} request from {} in epoch {}: {}; the local epoch is {}",
                    vote_kind_name(event.pre_vote), candidate, event.epoch.value,
                    to_string(event.error), event.local_epoch.value),
        fmt::format("rejects the {} request from {}: {}", vote_kind_name(event.pre_vote), candidate,
                    event.epoch < event.local_epoch
                        ? fmt::format("the request has epoch {}, but the local epoch is {}",
                                      event.epoch.value, event.local_epoch.value)
                        : "the sender or the receiver is not a voter"));
}

sim::Note words_of(NotElected const& event, sim::Who const& /*node_names*/)
{
    bool const refused = event.reason == NotElected::Why::refused;
    std::string line =
        refused ? fmt::format("not elected: too many {} requests were rejected",
                              vote_kind_name(event.pre_vote))
        : event.pre_vote
            ? "received no majority of pre-votes within the election timeout"
            : fmt::format("not elected in epoch {} within the election timeout", event.epoch.value);
    std::string plain =
        event.pre_vote ? fmt::format("does not become a candidate: {}",
                                     refused ? "too many voters rejected its pre-vote request"
                                             : "no majority responded within the election timeout")
                       : fmt::format("is not elected leader of the metadata quorum in epoch {}: {}",
                                     event.epoch.value,
                                     refused ? "too many voters rejected it"
                                             : "no majority responded within the election timeout");
    if (event.backoff) {
        line += fmt::format("; backs off for {}", brief(*event.backoff));
        plain += fmt::format("; it retries in {}", brief(*event.backoff));
    }
    return with_variant(event.reason, quorum_note(std::move(line), std::move(plain)));
}

sim::Note words_of(NoPreVotes const& /*event*/, sim::Who const& /*node_names*/)
{
    return quorum_note(
        "a voter does not support pre-vote: becomes a candidate immediately",
        "becomes a candidate immediately, because a voter runs a version without pre-vote");
}

// -- Voter changes

sim::Note words_of(VoterChangeRefused const& event, sim::Who const& node_names)
{
    return quorum_note(
        fmt::format("rejects the request to {}: {}{}{}",
                    event.change == VoterChangeRefused::Change::add
                        ? fmt::format("make {} a voter", name(event.voter, node_names))
                        : fmt::format("remove {} from the voters", name(event.voter, node_names)),
                    to_string(event.error), event.message.empty() ? "" : ", ", event.message));
}

sim::Note words_of(VoterChanges const& event, sim::Who const& node_names)
{
    std::string const voter = name(event.voter, node_names);
    switch (event.step) {
    case VoterChanges::Step::asked:
        return quorum_note(
            fmt::format("checks the supported versions of {} before adding it as a voter", voter),
            fmt::format("receives a request to add {} as a voter, and first checks which versions "
                        "it supports",
                        voter));
    case VoterChanges::Step::added:
        return quorum_note(
            fmt::format(
                "{} has caught up and becomes a voter: the quorum has {} voters from offset {}",
                voter, event.voters, event.effective_offset.value),
            fmt::format("{} has caught up and is now one of {} voters in the metadata quorum",
                        voter, event.voters));
    case VoterChanges::Step::removed:
        return quorum_note(
            fmt::format("removes voter {}: the quorum has {} voters from offset {}", voter,
                        event.voters, event.effective_offset.value),
            fmt::format("{} is no longer a voter in the metadata quorum; remaining voters: {}",
                        voter, event.voters));
    case VoterChanges::Step::told:
        return quorum_note("sends its listeners and supported versions to the leader", "");
    case VoterChanges::Step::joins:
        return quorum_note("auto-join: asks the leader to add it as a voter",
                           "is not a voter, and asks to join the metadata quorum");
    case VoterChanges::Step::replaces:
        return quorum_note(
            "auto-join: asks the leader to remove the voter with its old directory id",
            "has a new disk, and asks the leader to remove its old voter entry");
    case VoterChanges::Step::updated:
        break;
    }
    return quorum_note(fmt::format("{} reports its listeners and supported versions", voter), "");
}

// -- The metadata log

sim::Note words_of(MetadataCommittedTo const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format("committed up to offset {}", event.end.value),
        fmt::format("the metadata log is committed up to offset {}", event.end.value));
}

sim::Note words_of(FollowerParts const& event, sim::Who const& node_names)
{
    enum class Variant : std::uint8_t { offset_regressed, diverges, needs_snapshot };
    std::string const follower = name(event.follower, node_names);
    std::string const log = log_end_text(event.log);
    if (event.common)
        return with_variant(
            Variant::diverges,
            quorum_note(
                fmt::format("the log of {} ends at {} and diverges from the local log at the end "
                            "of epoch {}, offset {}",
                            follower, log, event.common->epoch.value,
                            event.common->end_offset.value),
                fmt::format("tells {} to truncate its metadata log to offset {}, where it diverges",
                            follower, event.common->end_offset.value)));
    if (event.snapshot)
        return with_variant(
            Variant::needs_snapshot,
            quorum_note(
                fmt::format("the log of {} ends at {}: it needs {}", follower, log,
                            snapshot_name(*event.snapshot)),
                fmt::format(
                    "tells {} to fetch a snapshot: offset {} is no longer in the leader's log",
                    follower, event.log.end_offset.value)));
    return with_variant(
        Variant::offset_regressed,
        quorum_note(
            fmt::format("rejects the fetch from {}: offset {} is below its previous fetch offset",
                        follower, event.log.end_offset.value),
            fmt::format("rejects the fetch from {}: offset {} is below its previous fetch offset",
                        follower, event.log.end_offset.value)));
}

sim::Note words_of(MetadataLogCut const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format("the leader's epoch {} ends at offset {}: truncates the log from {} to {}",
                    event.common_prefix_end.epoch.value, event.common_prefix_end.end_offset.value,
                    event.from.value, event.to.value),
        fmt::format("truncates its metadata log from offset {} to {}: the leader does not have "
                    "those records",
                    event.from.value, event.to.value));
}

sim::Note words_of(CommittedContradicted const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format("halts: the log was committed up to offset {}, but on the leader only up to {}",
                    event.high_watermark.value, event.leader_offset.value),
        fmt::format("halts: its metadata log was committed up to offset {}, but the leader has it "
                    "only up to {}",
                    event.high_watermark.value, event.leader_offset.value));
}

sim::Note words_of(AppendsDropped const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(fmt::format("discards {} unwritten batches", event.batches),
                       fmt::format("discards {} that it had not yet written",
                                   event.batches == 1
                                       ? "a batch of records"
                                       : fmt::format("{} batches of records", event.batches)));
}

sim::Note words_of(MetadataLogRepaired const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(event.segment
                           ? fmt::format("deletes segment {}: it is not contiguous with the "
                                         "metadata log, which ends at offset {}",
                                         event.segment->value, event.end.value)
                           : fmt::format("truncates the metadata log to offset {}, discarding "
                                         "{} incomplete or non-contiguous batches",
                                         event.end.value, event.batches));
}

sim::Note words_of(MetadataLogUnusable const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(fmt::format("halts: {}", event.reason),
                       fmt::format("halts: {}", event.reason));
}

sim::Note words_of(MetadataDiskFailed const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(fmt::format("halts: disk error on the metadata log ({})", event.error),
                       fmt::format("halts: disk error on its metadata log ({})", event.error));
}

sim::Note words_of(MetadataLogFormatted const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format("the metadata log directory is empty: formats it with directory id {}",
                    to_string(event.directory)),
        "finds its metadata log directory empty and starts with an empty log");
}

sim::Note words_of(MetadataLogStarts const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(
        fmt::format(
            "the metadata log now starts at offset {}; a snapshot covers the earlier records",
            event.log_start.value),
        "");
}

// -- Snapshots

sim::Note words_of(SnapshotStep const& event, sim::Who const& /*node_names*/)
{
    using Step = SnapshotStep::Step;
    std::string const snapshot = snapshot_name(event.snapshot);
    std::int64_t const end = event.snapshot.end_offset.value;
    auto const step_note = [&](std::string line, std::string plain) {
        return with_variant(event.step, quorum_note(std::move(line), std::move(plain)));
    };
    switch (event.step) {
    case Step::written:
        return step_note(
            fmt::format("writes a snapshot up to offset {}, {} bytes", end, event.bytes), "");
    case Step::not_written:
        return step_note(
            fmt::format("disk error ({}): cannot write {} and continues without it",
                        event.disk_error, snapshot),
            fmt::format("cannot write a metadata snapshot because of a disk error ({}); the "
                        "log still has all records",
                        event.disk_error));
    case Step::fetched:
        return step_note("is too far behind the leader and fetches its " + snapshot,
                         fmt::format("is too far behind the metadata quorum leader and fetches its "
                                     "snapshot, which ends at offset {}",
                                     end));
    case Step::retried:
        return step_note(
            fmt::format("the leader does not have the requested snapshot chunk ({}); fetches again",
                        to_string(event.error)),
            "restarts the snapshot fetch because the leader now has a different snapshot");
    case Step::complete:
        return step_note(
            fmt::format("{} is complete and replaces the log, which ended at offset {}", snapshot,
                        event.log_end.value),
            fmt::format("has fetched the leader's snapshot: its metadata log, which ended "
                        "at offset {}, continues at {}",
                        event.log_end.value, end));
    case Step::useless:
        return step_note(
            fmt::format(
                "halts: {} from the leader does not extend past the local log end offset {}",
                snapshot, event.log_end.value),
            fmt::format("halts: the leader's snapshot ends at offset {}, but its own "
                        "metadata log ends at {}",
                        end, event.log_end.value));
    case Step::loaded:
        break;
    }
    return step_note(fmt::format("loads the snapshot that ends at offset {}", end),
                     fmt::format("loads the metadata up to offset {} from a snapshot", end));
}

sim::Note words_of(SnapshotSent const& event, sim::Who const& node_names)
{
    return quorum_note(
        fmt::format("sends {} bytes {}..{} (of {}) of {}", name(event.to, node_names), event.from,
                    event.end, event.size, snapshot_name(event.snapshot)),
        event.end == event.size
            ? fmt::format("has sent its metadata snapshot to {}", name(event.to, node_names))
            : "");
}

sim::Note words_of(SnapshotTorn const& event, sim::Who const& /*node_names*/)
{
    return quorum_note(fmt::format("ignores incomplete snapshot {}", event.file));
}

}  // namespace odradek::kafka::words
