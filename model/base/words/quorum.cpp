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

std::string end_of_log(EpochAndOffset log)
{
    return fmt::format("offset {} in epoch {}", log.end_offset.value, log.epoch.value);
}

char const* election_of(bool pre_vote) { return pre_vote ? "pre-vote" : "vote"; }

// "controller-1, the metadata quorum leader in epoch 3"
std::string leader_in_full(BrokerId leader, Epoch epoch, sim::Who const& who)
{
    return fmt::format("{}, the metadata quorum leader in epoch {}", name(leader, who),
                       epoch.value);
}

std::string quorum_role_explanation(QuorumRoleChanged const& is, sim::Who const& who)
{
    int const epoch = is.to.epoch.value;
    std::string const before =
        is.was_leader ? "no longer leads the metadata quorum and " : std::string{};
    switch (is.to.is) {
    case QuorumRole::Kind::prospective:
        return before + "asks the other voters whether they would elect it (pre-vote)";
    case QuorumRole::Kind::candidate:
        return fmt::format("{}becomes a candidate for metadata quorum leader in epoch {}", before,
                           epoch);
    case QuorumRole::Kind::follower:
        return fmt::format("{}follows {}", before, leader_in_full(is.to.leader, is.to.epoch, who));
    default:
        return fmt::format("{}has no known metadata quorum leader in epoch {}", before, epoch);
    }
}

std::string vote_rejection_reason(VoteAnswered const& is)
{
    switch (is.why) {
    case VoteAnswered::Why::granted:
        break;
    case VoteAnswered::Why::log_is_behind:
        return fmt::format("the candidate's log ends at {}, the local log at {}",
                           end_of_log(is.log), end_of_log(is.own));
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

std::string text_of(QuorumRole const& role, sim::Who const& who)
{
    int const epoch = role.epoch.value;
    switch (role.is) {
    case QuorumRole::Kind::prospective:
        return fmt::format("requests pre-votes in epoch {}", epoch);
    case QuorumRole::Kind::candidate:
        return fmt::format("is a candidate in epoch {}", epoch);
    case QuorumRole::Kind::follower:
        return fmt::format("follows {}, the leader of epoch {}", name(role.leader, who), epoch);
    case QuorumRole::Kind::leader:
        return fmt::format("is the leader in epoch {}", epoch);
    case QuorumRole::Kind::resigned:
        return fmt::format("has resigned as leader of epoch {}", epoch);
    case QuorumRole::Kind::unattached:
        break;
    }
    return fmt::format("is unattached in epoch {}", epoch);
}

sim::Note words_of(QuorumRoleChanged const& is, sim::Who const& who)
{
    std::string line = text_of(is.to, who);
    if (is.was_leader)
        line = is.to.is == QuorumRole::Kind::follower
                   ? "is no longer the leader and " + line
                   : fmt::format("is no longer the leader: epoch {} has begun", is.to.epoch.value);
    return in_sense(is.to.is, quorum_note(line + (is.is_observer ? ", as observer" : ""),
                                          quorum_role_explanation(is, who)));
}

sim::Note words_of(QuorumLeaderChosen const& is, sim::Who const& who)
{
    std::vector<BrokerId> others;
    for (BrokerId const voter : is.granting)
        if (voter != is.self)
            others.push_back(voter);
    std::string const votes =
        others.empty()
            ? "its own vote"
            : fmt::format("{} of {} votes, its own and {} of {}", is.granting.size(), is.voters,
                          others.size() == 1 ? "that" : "those", names(others, who));
    return quorum_note(
        fmt::format("elected leader of epoch {} with {} of {} votes; log end offset {}",
                    is.epoch.value, is.granting.size(), is.voters, is.log_end.value),
        fmt::format("is elected leader of the metadata quorum in epoch {} with {}; its log end "
                    "offset is {}",
                    is.epoch.value, votes, is.log_end.value));
}

sim::Note words_of(QuorumLeaderResigns const& is, sim::Who const& /*who*/)
{
    return quorum_note(fmt::format("resigns as leader of epoch {}: {}", is.epoch.value, is.reason),
                       fmt::format("resigns as leader of the metadata quorum in epoch {}: {}",
                                   is.epoch.value, is.reason));
}

sim::Note words_of(LeaderStepsDown const& is, sim::Who const& who)
{
    std::string const leader = name(is.leader, who);
    bool const at_once = is.wait == sim::Duration{};
    return quorum_note(
        fmt::format("{} resigns as leader of epoch {}: {}", leader, is.epoch.value,
                    at_once ? "starts an election immediately"
                            : fmt::format("waits {} for another candidate", brief(is.wait))),
        fmt::format("learns that {} has resigned, and {}", leader,
                    at_once ? "can start an election immediately"
                            : fmt::format("waits {} for another candidate", brief(is.wait))));
}

sim::Note words_of(LeaderOutOfSight const& is, sim::Who const& who)
{
    if (is.leader == no_broker)
        return quorum_note(
            fmt::format("election timeout: no known leader in epoch {}", is.epoch.value),
            "has found no metadata quorum leader within the election timeout");
    return quorum_note(fmt::format("no fetch from {}, the leader of epoch {}, has succeeded within "
                                   "the timeout",
                                   name(is.leader, who), is.epoch.value),
                       fmt::format("has received no response within the fetch timeout from {}",
                                   leader_in_full(is.leader, is.epoch, who)));
}

sim::Note words_of(LeadersContradict const& is, sim::Who const& who)
{
    return quorum_note(
        fmt::format("halts: a message names {} as the leader of epoch {}, but this node has {} as "
                    "the leader of epoch {}",
                    name(is.told, who), is.told_epoch.value, name(is.known, who), is.epoch.value),
        fmt::format("halts: a message names {} as the metadata quorum leader in epoch {}, but it "
                    "has {} as the leader of epoch {}",
                    name(is.told, who), is.told_epoch.value, name(is.known, who), is.epoch.value));
}

sim::Note words_of(LedBeforeRestart const& is, sim::Who const& /*who*/)
{
    return quorum_note(
        fmt::format("was the leader of epoch {} before the restart{}", is.epoch.value,
                    is.leads_again ? " and resumes as leader" : " and resigns"),
        fmt::format("led the metadata quorum in epoch {} before it was restarted, and "
                    "{}",
                    is.epoch.value,
                    is.leads_again ? "resumes as leader without an election" : "resigns"));
}

sim::Note words_of(EpochFromLog const& is, sim::Who const& /*who*/)
{
    return quorum_note(
        fmt::format("the last epoch in the log is {}, later than {} in quorum-state", is.last.value,
                    is.stored.value),
        fmt::format(
            "finds epoch {} in its metadata log, although its quorum-state file has only epoch {}",
            is.last.value, is.stored.value));
}

// -- Votes

sim::Note words_of(VoteAnswered const& is, sim::Who const& who)
{
    bool const votes = is.why == VoteAnswered::Why::granted;
    std::string const candidate = name(is.candidate, who);
    std::string const why = votes ? std::string{} : ": " + vote_rejection_reason(is);
    char const* const how = is.pre_vote ? votes ? "would vote" : "would not vote"
                            : votes     ? "votes"
                                        : "does not vote";
    return in_sense(
        is.why, quorum_note(fmt::format("{} for {} {} epoch {}{}", how, candidate,
                                        is.pre_vote ? "after" : "in", is.epoch.value, why),
                            is.pre_vote ? fmt::format("{} for {}{}", how, candidate, why)
                                        : fmt::format("{} for {} as leader of the metadata quorum "
                                                      "in epoch {}{}",
                                                      how, candidate, is.epoch.value, why)));
}

sim::Note words_of(VoteRefused const& is, sim::Who const& who)
{
    if (is.error == Error::invalid_voter_key)
        return quorum_note(fmt::format(
            "the vote request from {} is addressed to a different voter: INVALID_VOTER_KEY",
            name(is.candidate, who)));
    std::string const candidate = name(is.candidate, who);
    return quorum_note(
        fmt::format("rejects the {} request from {} in epoch {}: {}; the local epoch is {}",
                    election_of(is.pre_vote), candidate, is.epoch.value, to_string(is.error),
                    is.own.value),
        fmt::format("rejects the {} request from {}: {}", election_of(is.pre_vote), candidate,
                    is.epoch < is.own
                        ? fmt::format("the request has epoch {}, but the local epoch is {}",
                                      is.epoch.value, is.own.value)
                        : "the sender or the receiver is not a voter"));
}

sim::Note words_of(NotElected const& is, sim::Who const& /*who*/)
{
    bool const refused = is.why == NotElected::Why::refused;
    std::string line =
        refused ? fmt::format("not elected: too many {} requests were rejected",
                              election_of(is.pre_vote))
        : is.pre_vote
            ? "received no majority of pre-votes within the election timeout"
            : fmt::format("not elected in epoch {} within the election timeout", is.epoch.value);
    std::string plain =
        is.pre_vote ? fmt::format("does not become a candidate: {}",
                                  refused ? "too many voters rejected its pre-vote request"
                                          : "no majority responded within the election timeout")
                    : fmt::format("is not elected leader of the metadata quorum in epoch {}: {}",
                                  is.epoch.value,
                                  refused ? "too many voters rejected it"
                                          : "no majority responded within the election timeout");
    if (is.backoff) {
        line += fmt::format("; backs off for {}", brief(*is.backoff));
        plain += fmt::format("; it retries in {}", brief(*is.backoff));
    }
    return in_sense(is.why, quorum_note(std::move(line), std::move(plain)));
}

sim::Note words_of(NoPreVotes const& /*is*/, sim::Who const& /*who*/)
{
    return quorum_note(
        "a voter does not support pre-vote: becomes a candidate immediately",
        "becomes a candidate immediately, because a voter runs a version without pre-vote");
}

// -- Voter changes

sim::Note words_of(VoterChangeRefused const& is, sim::Who const& who)
{
    return quorum_note(
        fmt::format("rejects the request to {}: {}{}{}",
                    is.change == VoterChangeRefused::Change::add
                        ? fmt::format("make {} a voter", name(is.voter, who))
                        : fmt::format("remove {} from the voters", name(is.voter, who)),
                    to_string(is.error), is.message.empty() ? "" : ", ", is.message));
}

sim::Note words_of(VoterChanges const& is, sim::Who const& who)
{
    std::string const voter = name(is.voter, who);
    switch (is.step) {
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
                voter, is.voters, is.from.value),
            fmt::format("{} has caught up and is now one of {} voters in the metadata quorum",
                        voter, is.voters));
    case VoterChanges::Step::removed:
        return quorum_note(
            fmt::format("removes voter {}: the quorum has {} voters from offset {}", voter,
                        is.voters, is.from.value),
            fmt::format("{} is no longer a voter in the metadata quorum; remaining voters: {}",
                        voter, is.voters));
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

sim::Note words_of(MetadataCommittedTo const& is, sim::Who const& /*who*/)
{
    return quorum_note(fmt::format("committed up to offset {}", is.end.value),
                       fmt::format("the metadata log is committed up to offset {}", is.end.value));
}

sim::Note words_of(FollowerParts const& is, sim::Who const& who)
{
    enum class Sense : std::uint8_t { had_more, parts, needs_snapshot };
    std::string const follower = name(is.follower, who);
    std::string const log = end_of_log(is.log);
    if (is.common)
        return in_sense(
            Sense::parts,
            quorum_note(
                fmt::format("the log of {} ends at {} and diverges from the local log at the end "
                            "of epoch {}, offset {}",
                            follower, log, is.common->epoch.value, is.common->end_offset.value),
                fmt::format("tells {} to truncate its metadata log to offset {}, where it diverges",
                            follower, is.common->end_offset.value)));
    if (is.snapshot)
        return in_sense(
            Sense::needs_snapshot,
            quorum_note(
                fmt::format("the log of {} ends at {}: it needs {}", follower, log,
                            snapshot_name(*is.snapshot)),
                fmt::format(
                    "tells {} to fetch a snapshot: offset {} is no longer in the leader's log",
                    follower, is.log.end_offset.value)));
    return in_sense(
        Sense::had_more,
        quorum_note(
            fmt::format("rejects the fetch from {}: offset {} is below its previous fetch offset",
                        follower, is.log.end_offset.value),
            fmt::format("rejects the fetch from {}: offset {} is below its previous fetch offset",
                        follower, is.log.end_offset.value)));
}

sim::Note words_of(MetadataLogCut const& is, sim::Who const& /*who*/)
{
    return quorum_note(
        fmt::format("the leader's epoch {} ends at offset {}: truncates the log from {} to {}",
                    is.common.epoch.value, is.common.end_offset.value, is.from.value, is.to.value),
        fmt::format("truncates its metadata log from offset {} to {}: the leader does not have "
                    "those records",
                    is.from.value, is.to.value));
}

sim::Note words_of(CommittedContradicted const& is, sim::Who const& /*who*/)
{
    return quorum_note(
        fmt::format("halts: the log was committed up to offset {}, but on the leader only up to {}",
                    is.committed.value, is.leader.value),
        fmt::format("halts: its metadata log was committed up to offset {}, but the leader has it "
                    "only up to {}",
                    is.committed.value, is.leader.value));
}

sim::Note words_of(AppendsDropped const& is, sim::Who const& /*who*/)
{
    return quorum_note(fmt::format("discards {} unwritten batches", is.batches),
                       fmt::format("discards {} that it had not yet written",
                                   is.batches == 1
                                       ? "a batch of records"
                                       : fmt::format("{} batches of records", is.batches)));
}

sim::Note words_of(MetadataLogRepaired const& is, sim::Who const& /*who*/)
{
    return quorum_note(is.segment
                           ? fmt::format("deletes segment {}: it is not contiguous with the "
                                         "metadata log, which ends at offset {}",
                                         is.segment->value, is.end.value)
                           : fmt::format("truncates the metadata log to offset {}, discarding "
                                         "{} incomplete or non-contiguous batches",
                                         is.end.value, is.batches));
}

sim::Note words_of(MetadataLogUnusable const& is, sim::Who const& /*who*/)
{
    return quorum_note(fmt::format("halts: {}", is.why), fmt::format("halts: {}", is.why));
}

sim::Note words_of(MetadataDiskFailed const& is, sim::Who const& /*who*/)
{
    return quorum_note(fmt::format("halts: disk error on the metadata log ({})", is.error),
                       fmt::format("halts: disk error on its metadata log ({})", is.error));
}

sim::Note words_of(MetadataLogFormatted const& is, sim::Who const& /*who*/)
{
    return quorum_note(
        fmt::format("the metadata log directory is empty: formats it with directory id {}",
                    to_string(is.directory)),
        "finds its metadata log directory empty and starts with an empty log");
}

sim::Note words_of(MetadataLogStarts const& is, sim::Who const& /*who*/)
{
    return quorum_note(
        fmt::format(
            "the metadata log now starts at offset {}; a snapshot covers the earlier records",
            is.at.value),
        "");
}

// -- Snapshots

sim::Note words_of(SnapshotStep const& is, sim::Who const& /*who*/)
{
    using Step = SnapshotStep::Step;
    std::string const snapshot = snapshot_name(is.snapshot);
    std::int64_t const end = is.snapshot.end_offset.value;
    auto const say = [&](std::string line, std::string plain) {
        return in_sense(is.step, quorum_note(std::move(line), std::move(plain)));
    };
    switch (is.step) {
    case Step::written:
        return say(fmt::format("writes a snapshot up to offset {}, {} bytes", end, is.bytes), "");
    case Step::not_written:
        return say(fmt::format("disk error ({}): cannot write {} and continues without it",
                               is.disk_error, snapshot),
                   fmt::format("cannot write a metadata snapshot because of a disk error ({}); the "
                               "log still has all records",
                               is.disk_error));
    case Step::fetched:
        return say("is too far behind the leader and fetches its " + snapshot,
                   fmt::format("is too far behind the metadata quorum leader and fetches its "
                               "snapshot, which ends at offset {}",
                               end));
    case Step::retried:
        return say(
            fmt::format("the leader does not have the requested snapshot chunk ({}); fetches again",
                        to_string(is.error)),
            "restarts the snapshot fetch because the leader now has a different snapshot");
    case Step::complete:
        return say(fmt::format("{} is complete and replaces the log, which ended at offset {}",
                               snapshot, is.log_end.value),
                   fmt::format("has fetched the leader's snapshot: its metadata log, which ended "
                               "at offset {}, continues at {}",
                               is.log_end.value, end));
    case Step::useless:
        return say(fmt::format(
                       "halts: {} from the leader does not extend past the local log end offset {}",
                       snapshot, is.log_end.value),
                   fmt::format("halts: the leader's snapshot ends at offset {}, but its own "
                               "metadata log ends at {}",
                               end, is.log_end.value));
    case Step::loaded:
        break;
    }
    return say(fmt::format("loads the snapshot that ends at offset {}", end),
               fmt::format("loads the metadata up to offset {} from a snapshot", end));
}

sim::Note words_of(SnapshotSent const& is, sim::Who const& who)
{
    return quorum_note(fmt::format("sends {} bytes {}..{} (of {}) of {}", name(is.to, who), is.from,
                                   is.end, is.size, snapshot_name(is.snapshot)),
                       is.end == is.size
                           ? fmt::format("has sent its metadata snapshot to {}", name(is.to, who))
                           : "");
}

sim::Note words_of(SnapshotTorn const& is, sim::Who const& /*who*/)
{
    return quorum_note(fmt::format("ignores incomplete snapshot {}", is.file));
}

}  // namespace odradek::kafka::words
