// The state transitions of a Raft node. Source: QuorumState; KafkaRaftClient.transitionTo*.
#include "model/base/observations/quorum.h"
#include "model/base/switches/rules/kraft.h"
#include "model/kafka/kraft/election_file.h"
#include "model/kafka/kraft/epoch_words.h"
#include "model/kafka/kraft/raft_client.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site election_site("raft.election-timeout");

}  // namespace

void RaftClient::initialize(Env const& env, Out& out)
{
    ElectionFile stored;
    sim::LongList<sim::Extent> const& extents = env.read(quorum_state_file_);
    if (!extents.empty() && !extents.back().torn())
        stored = static_cast<ElectionFile const&>(*extents.back().blob);
    Epoch const last = log_.last_epoch();
    out.observe(QuorumNodeStarted{
        stated(), std::max(stored.epoch, last), log_.start_offset(), log_.end_offset(),
        log_.latest_snapshot() ? log_.latest_snapshot()->id.end_offset : no_offset,
        log_.batches()});
    Instant const deadline = is_voter() ? env.now + election_timeout(env) : Instant::never();
    auto const unattached = [&](BrokerId leader) {
        return Unattached{leader, stored.voted, deadline};
    };
    bool const voted_itself =
        stored.voted && stored.voted->id == quorum_.self().id &&
        (kraft_version() == 0 || stored.voted->directory == quorum_.self().directory);
    if (stored.epoch < last) {
        out.note(words::EpochFromLog{last, stored.epoch});
        enter(env, Unattached{no_broker, std::nullopt, deadline}, last, true, out);
    } else if (stored.leader == quorum_.self().id) {
        if (!config_.switches[rule::resigned_after_restart]) {
            out.note(words::LedBeforeRestart{stored.epoch, true});
            Votes votes(voters(), quorum_.self());
            for (ReplicaKey const voter : votes.unrecorded())
                votes.record(voter.id, true);
            quorum_.enter(Candidate{1, votes, deadline, std::nullopt}, stored.epoch);
            to_leader(env, out);
            return;
        }
        out.note(words::LedBeforeRestart{stored.epoch});
        Resigned resigned{env.now + election_timeout(env), {}, {}};
        for (ReplicaKey const voter : voters().keys())
            if (voter.id != quorum_.self().id)
                resigned.unacknowledged.push_back(voter);
        enter(env, std::move(resigned), stored.epoch, true, out);
    } else if (stored.leader != no_broker) {
        Voter const* const known = voters().find(stored.leader);
        if (known == nullptr)
            enter(env, unattached(stored.leader), stored.epoch, true, out);
        else
            enter(env,
                  Follower{stored.leader, known->node, stored.voted,
                           env.now + config_.fetch_timeout, env.now + 3 * config_.fetch_timeout,
                           false, std::nullopt},
                  stored.epoch, true, out);
    } else if (voted_itself && is_voter()) {
        enter(env, Candidate{1, Votes(voters(), quorum_.self()), deadline, std::nullopt},
              stored.epoch, true, out);
        on_votes(env, out);
    } else
        enter(env, unattached(no_broker), stored.epoch, true, out);
    if (voters().is_only_voter(quorum_.self()) && !is_leader() && !quorum_.is<Candidate>())
        stand(env, out);
}

Duration RaftClient::election_timeout(Env const& env) const
{
    Duration const timeout = config_.election_timeout;
    if (timeout.ns <= 0)
        return {};
    return timeout + Duration{static_cast<std::int64_t>(
                         env.below(election_site, static_cast<std::uint64_t>(timeout.ns)))};
}

void RaftClient::store(Out& out)
{
    auto* const file = new ElectionFile;
    file->leader = leader();
    file->epoch = quorum_.epoch();
    // Without pre-vote (3.9), a follower does not store its vote. With pre-vote it must, because it
    // may lose its leader within the same epoch.
    bool const vote_counts = config_.switches[rule::pre_vote] || !quorum_.is<Follower>();
    if (vote_counts && config_.switches[rule::durable_vote])
        file->voted = quorum_.voted();
    file->version = kraft_version() > 0 ? 1 : 0;
    for (Voter const& voter : voters().list())
        file->voters.push_back(voter.key.id);
    out.replace(quorum_state_file_, sim::Ref<sim::Blob>(file));
    wait_for(quorum_state_file_, out);
    writing_.state = true;
}

// Cleans up the old state. If `durable`, the new state is persisted before any message is sent.
void RaftClient::enter(Env const&, EpochState next, Epoch epoch, bool durable, Out& out)
{
    ENSURE(epoch >= quorum_.epoch(), "a Raft node's epoch does not decrease");
    ENSURE(!std::holds_alternative<LeaderState>(next) ||
               (quorum_.is<Candidate>() && epoch == quorum_.epoch()),
           "only a candidate of the same epoch becomes the leader");
    ENSURE(!is_leader() || epoch > quorum_.epoch() || std::holds_alternative<Resigned>(next),
           "within its epoch, a leader can only resign");
    std::optional<ReplicaKey> const vote =
        epoch == quorum_.epoch() ? quorum_.voted() : std::nullopt;
    if (auto* const leading = quorum_.as<LeaderState>()) {
        abort_changes(*leading, Error::not_leader_or_follower, out);
        if (std::size_t const dropped = accumulator_.drain().size(); dropped != 0)
            out.note(words::AppendsDropped{dropped});
        late_flush_ = Instant::never();
        listener_.resign(quorum_.epoch());
    }
    words::QuorumRole const role = role_of(next, epoch);
    bool const has_own_trace_event =
        std::holds_alternative<LeaderState>(next) || std::holds_alternative<Resigned>(next);
    // A vote alone does not change the role.
    if (!has_own_trace_event && role != role_of(quorum_.state(), quorum_.epoch()))
        out.note(words::QuorumRoleChanged{role, is_leader(), !is_voter()});
    quorum_.enter(std::move(next), epoch);
    ENSURE(!vote || is_leader() || quorum_.voted() == vote,
           "a Raft node keeps its vote until the epoch ends");
    requests_.reset_all();
    refuse_parked(Error::not_leader_or_follower, out);
    if (durable)
        store(out);
}

void RaftClient::to_unattached(Env const& env, Epoch epoch, BrokerId leader, Out& out)
{
    Instant deadline = Instant::never();
    if (is_voter()) {
        if (auto const* candidate = quorum_.as<Candidate>())
            deadline = candidate->election_deadline;
        else if (auto const* unattached = quorum_.as<Unattached>())
            deadline = unattached->election_deadline;
        else if (auto const* prospective = quorum_.as<Prospective>();
                 prospective != nullptr && !prospective->votes.rejected())
            deadline = prospective->election_deadline;
        else if (auto const* resigned = quorum_.as<Resigned>())
            deadline = resigned->election_deadline;
        if (deadline == Instant::never())
            deadline = env.now + election_timeout(env);
    }
    if (auto const* leading = quorum_.as<LeaderState>())
        out.observe(QuorumLeaderDeposed{
            stated(), quorum_.epoch(), epoch,
            leading->heard_majority_since(env.now - config_.fetch_timeout / 2)});
    std::optional<ReplicaKey> const vote =
        epoch == quorum_.epoch() ? quorum_.voted() : std::nullopt;
    enter(env, Unattached{leader, vote, deadline}, epoch, true, out);
}

void RaftClient::to_follower(Env const& env, LeaderClaim const& claim, Out& out)
{
    std::optional<NodeId> node = claim.node;
    if (!node)
        if (Voter const* const known = voters().find(claim.leader))
            node = known->node;
    if (!node) {
        to_unattached(env, claim.epoch, claim.leader, out);
        return;
    }
    if (auto const* leading = quorum_.as<LeaderState>())
        out.observe(QuorumLeaderDeposed{
            stated(), quorum_.epoch(), claim.epoch,
            leading->heard_majority_since(env.now - config_.fetch_timeout / 2)});
    std::optional<ReplicaKey> const vote =
        claim.epoch == quorum_.epoch() ? quorum_.voted() : std::nullopt;
    enter(env,
          Follower{claim.leader, *node, vote, env.now + config_.fetch_timeout,
                   env.now + 3 * config_.fetch_timeout, false, std::nullopt},
          claim.epoch, true, out);
}

// Starts an election.
void RaftClient::stand(Env const& env, Out& out)
{
    if (config_.switches[rule::pre_vote])
        to_prospective(env, out);
    else
        to_candidate(env, out);
}

void RaftClient::to_prospective(Env const& env, Out& out)
{
    int retries = 1;
    if (auto const* candidate = quorum_.as<Candidate>())
        retries = candidate->retries + 1;
    else if (auto const* prospective = quorum_.as<Prospective>())
        retries = prospective->retries + 1;
    BrokerId const known = leader();
    enter(env,
          Prospective{known, known == no_broker ? std::nullopt : leader_node(), quorum_.voted(),
                      retries, Votes(voters(), quorum_.self()), env.now + election_timeout(env)},
          quorum_.epoch(), true, out);
    on_votes(env, out);
}

void RaftClient::to_candidate(Env const& env, Out& out)
{
    int retries = 1;
    if (auto const* candidate = quorum_.as<Candidate>())
        retries = candidate->retries + 1;
    else if (auto const* prospective = quorum_.as<Prospective>())
        retries = prospective->retries;
    enter(env,
          Candidate{retries, Votes(voters(), quorum_.self()), env.now + election_timeout(env),
                    std::nullopt},
          quorum_.epoch().next(), true, out);
    out.observe(QuorumCandidacy{stated(), quorum_.epoch(), voters().keys()});
    on_votes(env, out);
}

void RaftClient::to_leader(Env const& env, Out& out)
{
    std::vector<BrokerId> const granting = quorum_.get<Candidate>().votes.granting();
    LeaderState::Config config;
    config.self = quorum_.self();
    config.check_quorum = config_.fetch_timeout * 3 / 2;
    config.checks_quorum = config_.switches[rule::check_quorum];
    config.checks_quorum_alone = !config_.switches[rule::check_quorum_not_alone];
    config.hears_itself_always = !config_.switches[rule::check_quorum_without_leader];
    config.commits_epoch_start = !config_.switches[rule::commit_in_own_epoch];
    config.counts_itself_always = !config_.switches[rule::leader_counts_if_voter];
    out.note(words::QuorumLeaderChosen{quorum_.self().id, quorum_.epoch(), granting,
                                       voters().size(), log_.end_offset()});
    enter(env, LeaderState(config, log_.end_offset(), voters(), granting, env.now), quorum_.epoch(),
          true, out);
    high_watermark_.reset();
    out.observe(QuorumLeaderElected{stated(), quorum_.epoch(), log_.end_offset(), voters().keys(),
                                    config.check_quorum});
    LeaderChangeMessage change{quorum_.self().id, {}, granting};
    for (ReplicaKey const voter : voters().keys())
        change.voters.push_back(voter.id);
    std::vector<MetadataRecord> records{std::move(change)};
    // KIP-853: write the bootstrap voters, or update this node's entry in the voter set.
    std::optional<Offset> const voters_offset = history_.voters_offset();
    if (kraft_version() > 0 &&
        (voters_offset == no_offset || voters().needs_update(self_as_voter()))) {
        std::optional<VoterSet> const updated = voters().updated(self_as_voter());
        records.push_back(KRaftVersionRecord{kraft_version()});
        records.push_back(VotersRecord{updated ? updated->list() : voters().list()});
    }
    append_control(env, std::move(records), out);
}

void RaftClient::to_resigned(Env const& env, std::string reason, Out& out)
{
    auto const& leading = quorum_.get<LeaderState>();
    Resigned resigned{env.now + election_timeout(env), leading.successors(), leading.successors()};
    out.note(words::QuorumLeaderResigns{quorum_.epoch(), reason});
    out.observe(QuorumLeaderResigned{stated(), quorum_.epoch(), std::move(reason), voters().size(),
                                     env.now >= leading.check_quorum_deadline()});
    enter(env, std::move(resigned), quorum_.epoch(), false, out);
    high_watermark_.reset();
}

void RaftClient::on_votes(Env const& env, Out& out)
{
    if (auto const* prospective = quorum_.as<Prospective>()) {
        if (prospective->votes.granted())
            to_candidate(env, out);
    } else if (auto const* candidate = quorum_.as<Candidate>())
        if (candidate->votes.granted())
            to_leader(env, out);
}

void RaftClient::lost_prospective(Env const& env, Out& out)
{
    auto const& prospective = quorum_.get<Prospective>();
    if (prospective.leader != no_broker && prospective.leader_node)
        to_follower(env, LeaderClaim{prospective.leader, quorum_.epoch(), prospective.leader_node},
                    out);
    else
        to_unattached(env, quorum_.epoch(), prospective.leader, out);
}

}  // namespace odradek::kafka
