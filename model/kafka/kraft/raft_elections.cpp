// The requests between voters. Source: KafkaRaftClient.handleVote*, handleBeginQuorumEpoch*,
// handleEndQuorumEpoch*, maybeHandleCommonResponse, maybeTransition.
#include <algorithm>

#include "model/base/messages/quorum/begin_quorum_epoch.h"
#include "model/base/messages/quorum/end_quorum_epoch.h"
#include "model/base/messages/quorum/vote.h"
#include "model/base/observations/quorum.h"
#include "model/base/switches/rules/kraft.h"
#include "model/kafka/kraft/epoch_words.h"
#include "model/kafka/kraft/raft_client.h"

namespace odradek::kafka {

using namespace sim::literals;

namespace {

constexpr sim::Site backoff_site("raft.election-backoff");
constexpr Duration backoff_base = 100_ms;  // RETRY_BACKOFF_BASE_MS

}  // namespace

// -- Vote ----------------------------------------------------------------------------------------

VoteResponse RaftClient::on_vote(Env const& env, VoteRequest const& request, Out& out)
{
    auto const answer = [&](Error error, bool granted) {
        return VoteResponse{error, leader(), quorum_.epoch(), leader_node(), granted};
    };
    if (!valid_cluster(request.cluster))
        return VoteResponse{.error = Error::inconsistent_cluster_id};
    if (request.pre_vote && config_.version < KafkaVersion{4, 0})
        return VoteResponse{.error = Error::unsupported_version};  // It has Vote v1 only.
    bool const wrong_epochs = request.pre_vote ? request.last.epoch > request.candidate_epoch
                                               : request.last.epoch >= request.candidate_epoch;
    if (wrong_epochs || request.last.epoch < Epoch{0} || request.last.end_offset < Offset{0})
        return answer(Error::invalid_request, false);
    if (Error const error = validate_voter_only(request.candidate.id, request.candidate_epoch);
        error != Error::none) {
        out.note(words::VoteRefused{request.candidate.id, request.candidate_epoch, request.pre_vote,
                                    error, quorum_.epoch()});
        return answer(error, false);
    }
    if (request.candidate_epoch > quorum_.epoch())
        to_unattached(env, request.candidate_epoch, no_broker, out);
    if (!valid_voter_key(request.voter)) {
        out.note(words::VoteRefused{request.candidate.id, request.candidate_epoch, request.pre_vote,
                                    Error::invalid_voter_key, quorum_.epoch()});
        return answer(Error::invalid_voter_key, false);
    }
    bool const granted = quorum_.may_vote(request, log_.end(),
                                          !config_.switches[rule::pre_vote_refused_by_followers]);
    out.note(words::VoteAnswered{request.candidate.id, request.candidate_epoch, request.pre_vote,
                                 granted ? words::VoteAnswered::Why::granted
                                         : why_no_vote(request.last, log_.end(), quorum_.state()),
                                 request.last, log_.end()});
    if (granted) {
        auto const* const follower = quorum_.as<Follower>();
        out.observe(VoteGranted{stated(), quorum_.epoch(),
                                ReplicaKey{request.candidate.id, config_.kraft_version > 0
                                                                     ? request.candidate.directory
                                                                     : migrating_directory},
                                request.pre_vote, follower != nullptr && follower->has_fetched});
    }
    if (granted && !request.pre_vote && !quorum_.voted()) {
        if (auto* const prospective = quorum_.as<Prospective>()) {
            prospective->voted = request.candidate;
            if (config_.switches[rule::durable_vote])
                store(out);
        } else
            enter(env,
                  Unattached{leader(), request.candidate,
                             is_voter() ? env.now + election_timeout(env) : Instant::never()},
                  quorum_.epoch(), config_.switches[rule::durable_vote], out);
    }
    return answer(Error::none, granted);
}

std::optional<BrokerId> RaftClient::voter_at(NodeId node) const
{
    for (Voter const& voter : voters().list())
        if (voter.node == node)
            return voter.key.id;
    return std::nullopt;
}

bool RaftClient::on_vote_response(Env const& env, NodeId source, VoteResponse const& response,
                                  Out& out)
{
    if (response.error == Error::unsupported_version && quorum_.is<Prospective>()) {
        out.note(words::NoPreVotes{});
        to_candidate(env, out);
        return true;
    }
    if (response.leader_epoch == no_epoch)
        return false;
    LeaderClaim const claim{response.leader, response.leader_epoch, response.leader_node};
    if (std::optional<bool> const handled = common_response(env, response.error, claim, out))
        return *handled;
    if (response.error != Error::none)
        return false;
    std::optional<BrokerId> const voter = voter_at(source);
    if (!voter)
        return true;
    if (auto* const prospective = quorum_.as<Prospective>()) {
        prospective->votes.record(*voter, response.vote_granted);
        if (prospective->votes.rejected()) {
            out.note(words::NotElected{quorum_.epoch(), true});
            lost_prospective(env, out);
        } else
            on_votes(env, out);
    } else if (auto* const candidate = quorum_.as<Candidate>()) {
        candidate->votes.record(*voter, response.vote_granted);
        bool const backs_off =
            !config_.switches[rule::pre_vote] || config_.version < KafkaVersion{4, 1};
        if (candidate->votes.granted())
            on_votes(env, out);
        else if (candidate->votes.rejected() && !candidate->backoff_until && backs_off) {
            Duration const backoff = loss_backoff(env, candidate->retries);
            out.note(words::NotElected{quorum_.epoch(), false, words::NotElected::Why::refused,
                                       backoff});
            candidate->backoff_until = env.now + backoff;
        }
    }
    return true;
}

// binaryExponentialElectionBackoffMs
Duration RaftClient::loss_backoff(Env const& env, int retries) const
{
    std::uint64_t const range = std::uint64_t{2} << std::min(20, retries - 1);
    return std::min(backoff_base * static_cast<std::int64_t>(env.below(backoff_site, range)),
                    config_.election_backoff_max);
}

// strictExponentialElectionBackoffMs: the first at once, who is not named last.
Duration RaftClient::successor_backoff(std::vector<ReplicaKey> const& successors) const
{
    std::size_t position = 0;
    for (; position < successors.size(); ++position)
        if (successors[position].id == quorum_.self().id &&
            (successors[position].directory == migrating_directory ||
             successors[position].directory == quorum_.self().directory))
            break;
    if (position == 0)
        return {};  // Also when nobody is named.
    Duration const longest = config_.election_backoff_max;
    if (position >= successors.size())
        return longest;
    std::int64_t const base = longest.ms() >> (successors.size() - 1);
    return std::min(longest, (base << (position - 1)) * 1_ms);
}

// -- BeginQuorumEpoch, EndQuorumEpoch ------------------------------------------------------------

BeginQuorumEpochResponse RaftClient::on_begin(Env const& env,
                                              BeginQuorumEpochRequest const& request, Out& out)
{
    if (!valid_cluster(request.cluster))
        return {.error = Error::inconsistent_cluster_id};
    Error error = validate_voter_only(request.leader, request.leader_epoch);
    if (error == Error::none) {
        if (!maybe_transition(env, {request.leader, request.leader_epoch, request.leader_node},
                              out))
            return {.error = Error::unknown_server_error};
        if (!valid_voter_key(request.voter))
            error = Error::invalid_voter_key;
    }
    return {error, leader(), quorum_.epoch(), leader_node()};
}

EndQuorumEpochResponse RaftClient::on_end(Env const& env, EndQuorumEpochRequest const& request,
                                          Out& out)
{
    if (!valid_cluster(request.cluster))
        return {.error = Error::inconsistent_cluster_id};
    Error const error = validate_voter_only(request.leader, request.leader_epoch);
    if (error == Error::none) {
        if (!maybe_transition(env, {request.leader, request.leader_epoch, request.leader_node},
                              out))
            return {.error = Error::unknown_server_error};
        auto* const follower = quorum_.as<Follower>();
        if (follower != nullptr && follower->leader == request.leader) {
            Duration const wait = successor_backoff(request.preferred_candidates);
            out.note(words::LeaderStepsDown{request.leader, quorum_.epoch(), wait});
            follower->fetch_deadline = env.now + wait;
        }
    }
    return {error, leader(), quorum_.epoch(), leader_node()};
}

bool RaftClient::on_end_response(Env const& env, NodeId source,
                                 EndQuorumEpochResponse const& response, Out& out)
{
    if (response.leader_epoch == no_epoch)
        return false;
    LeaderClaim const claim{response.leader, response.leader_epoch, response.leader_node};
    if (std::optional<bool> const handled = common_response(env, response.error, claim, out))
        return *handled;
    if (response.error != Error::none)
        return false;
    if (auto* const resigned = quorum_.as<Resigned>())
        if (std::optional<BrokerId> const voter = voter_at(source))
            std::erase_if(resigned->unacknowledged,
                          [&](ReplicaKey const& key) { return key.id == *voter; });
    return true;
}

// -- What every message says ---------------------------------------------------------------------

// False: it contradicts what is known here, which is fatal in Kafka too.
bool RaftClient::maybe_transition(Env const& env, LeaderClaim const& claim, Out& out)
{
    bool const names_leader = claim.leader != no_broker;
    bool const consistent =
        names_leader && claim.leader == quorum_.self().id
            ? is_leader() || claim.epoch < quorum_.epoch() || quorum_.is<Resigned>()
            : claim.epoch != quorum_.epoch() || !names_leader || leader() == no_broker ||
                  claim.leader == leader();
    if (!consistent) {
        out.note_exit_reason(
            words::LeadersContradict{claim.leader, claim.epoch, leader(), quorum_.epoch()});
        halt(out);
        return false;
    }
    bool const may_follow = names_leader && claim.leader != quorum_.self().id;
    if (claim.epoch > quorum_.epoch()) {
        if (may_follow)
            to_follower(env, claim, out);
        else
            to_unattached(env, claim.epoch, no_broker, out);
    } else if (claim.epoch == quorum_.epoch() && may_follow &&
               (leader() == no_broker || quorum_.is<Prospective>() ||
                (quorum_.is<Unattached>() && claim.node)))
        to_follower(env, claim, out);
    return !halted_;
}

std::optional<bool> RaftClient::common_response(Env const& env, Error error, LeaderClaim claim,
                                                Out& out)
{
    // Unlike Kafka, which asks again at once: who was refused and learns nothing waits a moment.
    if (claim.epoch < quorum_.epoch() || error == Error::unknown_leader_epoch)
        return error == Error::none;
    if (claim.epoch > quorum_.epoch() || error == Error::fenced_leader_epoch ||
        error == Error::not_leader_or_follower) {
        std::size_t const before = quorum_.state().index();
        Epoch const epoch = quorum_.epoch();
        maybe_transition(env, claim, out);
        return quorum_.state().index() != before || quorum_.epoch() != epoch;
    }
    if (claim.leader != no_broker && claim.leader != quorum_.self().id && leader() == no_broker) {
        to_follower(env, claim, out);
        return error == Error::none ? std::nullopt : std::optional(true);
    }
    if (error == Error::broker_not_available)
        return false;
    if (error == Error::invalid_voter_key)
        return true;
    return std::nullopt;
}

bool RaftClient::valid_cluster(ClusterId cluster) const
{
    return cluster == any_cluster || config_.cluster == any_cluster || cluster == config_.cluster;
}

bool RaftClient::valid_voter_key(std::optional<ReplicaKey> key) const
{
    return !key || (key->id == quorum_.self().id && (key->directory == migrating_directory ||
                                                     key->directory == quorum_.self().directory));
}

Error RaftClient::validate_voter_only(BrokerId remote, Epoch epoch) const
{
    if (epoch < quorum_.epoch())
        return Error::fenced_leader_epoch;
    if (remote == no_broker)
        return Error::invalid_request;
    // Before KIP-853.
    if (!config_.switches[rule::unknown_voters_accepted] &&
        (!is_voter() || voters().find(remote) == nullptr))
        return Error::inconsistent_voter_set;
    return Error::none;
}

Error RaftClient::validate_leader_only(Epoch epoch) const
{
    if (epoch < quorum_.epoch())
        return Error::fenced_leader_epoch;
    if (epoch > quorum_.epoch())
        return Error::unknown_leader_epoch;
    if (!is_leader())
        return Error::not_leader_or_follower;
    return shutdown_deadline_ ? Error::broker_not_available : Error::none;
}

}  // namespace odradek::kafka
