// Changing the voters, one at a time (KIP-853). Source: AddVoterHandler, RemoveVoterHandler,
// UpdateVoterHandler.
#include <algorithm>

#include "model/base/messages/api_versions.h"
#include "model/base/messages/quorum/add_raft_voter.h"
#include "model/base/messages/quorum/remove_raft_voter.h"
#include "model/base/messages/quorum/update_raft_voter.h"
#include "model/base/switches/rules/kraft.h"
#include "model/base/words/quorum.h"
#include "model/kafka/kraft/raft_client.h"

namespace odradek::kafka {

static constexpr char const* voter_unreachable =
    "Aborted add voter operation for since API_VERSIONS returned an error BROKER_NOT_AVAILABLE";

Voter RaftClient::self_as_voter() const { return Voter{quorum_.self(), quorum_.node(), 0, 1}; }

// What all changes need, in Kafka's order. Nothing: go on.
std::optional<std::pair<Error, std::string>> RaftClient::refuse_change(LeaderState const& leading,
                                                                       char const* verb) const
{
    if (leading.add || leading.remove)
        return std::pair(Error::request_timed_out,
                         std::string("Request timed out waiting for leader to handle previous "
                                     "voter change request"));
    if (!leading.high_watermark())
        return std::pair(Error::request_timed_out,
                         std::string("Request timed out waiting for leader to establish HWM and "
                                     "fence previous voter changes"));
    if (kraft_version() == 0)
        return std::pair(Error::unsupported_version,
                         fmt::format("Cluster doesn't support {} voter because the kraft.version "
                                     "feature is 0",
                                     verb));
    std::optional<Offset> const said_at = history_.voters_offset();
    if (!said_at || *said_at >= *leading.high_watermark() || accumulator_.any_voters())
        return std::pair(Error::request_timed_out,
                         fmt::format("Request timed out waiting for voters to commit the latest "
                                     "voter change at {} with HWM {}",
                                     said_at.value_or(no_offset).value,
                                     leading.high_watermark()->value));
    return std::nullopt;
}

void RaftClient::on_add_voter(Env const& env, RequestId request, AddRaftVoterRequest const& message,
                              Out& out)
{
    auto const refuse = [&](Error error, std::string text) {
        out.note(words::VoterChangeRefused{words::VoterChangeRefused::Change::add, message.voter.id,
                                           error, text});
        out.reply(request, AddRaftVoterResponse{error, std::move(text)});
    };
    if (!valid_cluster(message.cluster))
        return refuse(Error::inconsistent_cluster_id, "The given id doesn't match the cluster id");
    if (Error const error = validate_leader_only(quorum_.epoch()); error != Error::none)
        return refuse(error, {});
    if (message.voter.id < BrokerId{0} || message.voter.directory == migrating_directory)
        return refuse(Error::invalid_request, "Add voter request didn't include a valid voter");
    auto& leading = quorum_.get<LeaderState>();
    if (auto refusal = refuse_change(leading, "adding"))
        return refuse(refusal->first, std::move(refusal->second));
    if (voters().find(message.voter.id) != nullptr)
        return refuse(Error::duplicate_voter,
                      fmt::format("The voter id for {} is already part of the set of voters",
                                  message.voter.id.value));
    NodeId node = message.node;
    if (message.lacks_node.value) {
        // All controllers are bootstrap servers, and both their IDs and nodes are consecutive.
        std::int64_t const distance = std::int64_t{message.voter.id.value} - config_.self.id.value;
        auto const found =
            std::find_if(config_.bootstrap_servers.begin(), config_.bootstrap_servers.end(),
                         [&](NodeId one) { return one.value == quorum_.node().value + distance; });
        if (distance == 0 || found == config_.bootstrap_servers.end())
            return refuse(Error::request_timed_out, voter_unreachable);
        node = *found;
    }
    if (!requests_.ready(env, node))
        return refuse(
            Error::request_timed_out,
            fmt::format("New voter {} is not ready to receive requests", message.voter.id.value));
    Voter voter{message.voter, node, 0, 0};
    if (!config_.switches[rule::voter_directory])
        voter.key.directory = migrating_directory;
    out.note(words::VoterChanges{words::VoterChanges::Step::asked, voter.key.id});
    requests_.send(env, node, ApiVersionsRequest{}, out);
    leading.add =
        LeaderState::PendingAdd{request, voter, std::nullopt, env.now + config_.request_timeout,
                                message.responds_early.value};
}

bool RaftClient::failed_api_versions(NodeId node, Out& out)
{
    auto* const leading = quorum_.as<LeaderState>();
    if (leading == nullptr || !leading->add || leading->add->offset ||
        leading->add->voter.node != node)
        return false;
    out.reply(leading->add->request,
              AddRaftVoterResponse{Error::request_timed_out, voter_unreachable});
    leading->add.reset();
    return true;
}

bool RaftClient::on_api_versions_response(Env const& env, NodeId source,
                                          ApiVersionsResponse const& response, Out& out)
{
    auto* const leading = quorum_.as<LeaderState>();
    if (leading == nullptr || !leading->add || leading->add->offset ||
        leading->add->voter.node != source)
        return true;
    LeaderState::PendingAdd& add = *leading->add;
    auto const refuse = [&](Error error, std::string text) {
        out.note(words::VoterChangeRefused{words::VoterChangeRefused::Change::add, add.voter.key.id,
                                           error, text});
        out.reply(add.request, AddRaftVoterResponse{error, std::move(text)});
        leading->add.reset();
    };
    if (response.error != Error::none) {
        refuse(Error::request_timed_out, "Aborted add voter operation for since API_VERSIONS "
                                         "returned an error " +
                                             to_string(response.error));
        return false;
    }
    if (response.min_kraft_version > kraft_version() ||
        response.max_kraft_version < kraft_version()) {
        refuse(Error::invalid_request,
               fmt::format("Aborted add voter operation for {} since the kraft.version range "
                           "(min: {}, max: {}) doesn't support the finalized version {}",
                           add.voter.key.id.value, response.min_kraft_version,
                           response.max_kraft_version, kraft_version()));
        return true;
    }
    if (!leading->is_caught_up(add.voter.key, env.now)) {
        refuse(Error::request_timed_out,
               fmt::format("Aborted add voter operation for {} since it is lagging behind",
                           add.voter.key.id.value));
        return true;
    }
    add.voter.min_kraft_version = response.min_kraft_version;
    add.voter.max_kraft_version = response.max_kraft_version;
    std::optional<VoterSet> const next = voters().with(add.voter);
    if (!next) {
        refuse(Error::duplicate_voter, "It has become a voter meanwhile");
        return true;
    }
    out.note(words::VoterChanges{words::VoterChanges::Step::added, add.voter.key.id, next->size(),
                                 next_offset()});
    add.offset = append_control(env, {VotersRecord{next->list()}}, out) - 1;
    if (add.responds_early)
        out.reply(add.request, AddRaftVoterResponse{});
    return true;
}

void RaftClient::on_remove_voter(Env const& env, RequestId request,
                                 RemoveRaftVoterRequest const& message, Out& out)
{
    auto const refuse = [&](Error error, std::string text) {
        out.note(words::VoterChangeRefused{words::VoterChangeRefused::Change::remove,
                                           message.voter.id, error, text});
        out.reply(request, RemoveRaftVoterResponse{error, std::move(text)});
    };
    if (!valid_cluster(message.cluster))
        return refuse(Error::inconsistent_cluster_id, "The given id doesn't match the cluster id");
    if (Error const error = validate_leader_only(quorum_.epoch()); error != Error::none)
        return refuse(error, {});
    if (message.voter.id < BrokerId{0} || message.voter.directory == migrating_directory)
        return refuse(Error::invalid_request, "Remove voter request didn't include a valid voter");
    auto& leading = quorum_.get<LeaderState>();
    if (auto refusal = refuse_change(leading, "removing"))
        return refuse(refusal->first, std::move(refusal->second));
    ReplicaKey key = message.voter;
    if (!config_.switches[rule::voter_directory])
        key.directory = migrating_directory;
    std::optional<VoterSet> const next = voters().without(key);
    if (!next)
        return refuse(Error::voter_not_found,
                      fmt::format("Cannot remove voter {} from the set of voters", key.id.value));
    out.note(words::VoterChanges{words::VoterChanges::Step::removed, key.id, next->size(),
                                 next_offset()});
    Offset const end = append_control(env, {VotersRecord{next->list()}}, out);
    leading.remove =
        LeaderState::PendingRemove{request, end - 1, env.now + config_.request_timeout};
}

UpdateRaftVoterResponse RaftClient::on_update_voter(Env const& env,
                                                    UpdateRaftVoterRequest const& request, Out& out)
{
    auto const answer = [&](Error error) {
        return UpdateRaftVoterResponse{error, leader(), quorum_.epoch(), leader_node()};
    };
    if (!valid_cluster(request.cluster))
        return answer(Error::inconsistent_cluster_id);
    if (Error const error = validate_leader_only(request.current_leader_epoch);
        error != Error::none)
        return answer(error);
    Voter const& voter = request.voter;
    if (voter.key.id < BrokerId{0} ||
        (voter.key.directory == migrating_directory && config_.switches[rule::voter_directory]) ||
        voter.min_kraft_version < 0 || voter.max_kraft_version < voter.min_kraft_version)
        return answer(Error::invalid_request);
    auto const& leading = quorum_.get<LeaderState>();
    if (auto const refusal = refuse_change(leading, "updating"))
        return answer(refusal->first);
    if (voter.min_kraft_version > kraft_version() || voter.max_kraft_version < kraft_version())
        return answer(Error::invalid_request);
    std::optional<VoterSet> const next = voters().updated(voter);
    if (!next)
        return answer(Error::voter_not_found);
    out.note(words::VoterChanges{words::VoterChanges::Step::updated, voter.key.id});
    append_control(env, {VotersRecord{next->list()}}, out);
    return answer(Error::none);
}

// KIP-1186, KafkaRaftClient.pollFollowerAsObserver. A controller does not remember that it was
// removed, so it joins again unless it is stopped first (KAFKA-19850).
bool RaftClient::poll_auto_join(Env const& env, Follower& follower, Out& out)
{
    using Step = words::VoterChanges::Step;
    if (!config_.voter_capable || kraft_version() == 0 || env.now < follower.join_at)
        return false;
    if (requests_.ready(env, follower.leader_node)) {
        follower.join_at = env.now + config_.fetch_timeout;
        ReplicaKey const self = quorum_.self();
        if (Voter const* const previous = voters().find(self.id)) {
            out.note(words::VoterChanges{Step::replaces, self.id});
            requests_.send(env, follower.leader_node,
                           RemoveRaftVoterRequest{config_.cluster, previous->key}, out);
        } else {
            out.note(words::VoterChanges{Step::joins, self.id});
            AddRaftVoterRequest request{config_.cluster, config_.request_timeout, self,
                                        quorum_.node()};
            request.responds_early.value = true;
            requests_.send(env, follower.leader_node, request, out);
        }
    }
    due(requests_.ready_at(env, follower.leader_node));
    return true;
}

bool RaftClient::on_auto_join_response(Env const& env, Error error)
{
    bool const expected = error == Error::none || error == Error::request_timed_out ||
                          error == Error::duplicate_voter || error == Error::voter_not_found;
    if (auto* const follower = quorum_.as<Follower>(); follower != nullptr && expected)
        follower->join_at = env.now + config_.fetch_timeout;
    return expected;
}

// What waited for the high watermark.
void RaftClient::finish_changes(Env const&, Out& out)
{
    auto& leading = quorum_.get<LeaderState>();
    Offset const committed = *high_watermark_;
    if (leading.add && leading.add->offset && committed > *leading.add->offset) {
        if (!leading.add->has_responded())
            out.reply(leading.add->request, AddRaftVoterResponse{});
        leading.add.reset();
    }
    if (leading.remove && committed > leading.remove->offset) {
        out.reply(leading.remove->request, RemoveRaftVoterResponse{});
        leading.remove.reset();
        if (!is_voter())
            leading.resign_reason = "it is not a voter any more, and that is committed";
    }
}

void RaftClient::abort_changes(LeaderState& leading, Error error, Out& out)
{
    if (leading.add && !leading.add->has_responded())
        out.reply(leading.add->request, AddRaftVoterResponse{error, {}});
    if (leading.remove)
        out.reply(leading.remove->request, RemoveRaftVoterResponse{error, {}});
    leading.add.reset();
    leading.remove.reset();
}

}  // namespace odradek::kafka
