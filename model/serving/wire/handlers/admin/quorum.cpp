// The requests that exist only in KRaft mode: DescribeQuorum, AddRaftVoter, RemoveRaftVoter and
// UnregisterBroker. Source: KafkaRaftClient, ControllerApis.
#include <fmt/ranges.h>

#include "model/base/messages/quorum/add_raft_voter.h"
#include "model/base/messages/quorum/describe_quorum.h"
#include "model/base/messages/quorum/remove_raft_voter.h"
#include "model/base/messages/unregister_broker.h"
#include "model/kafka/broker/broker.h"
#include "model/serving/wire/handlers/admin/forwarding.h"
#include "model/serving/wire/handlers/error_messages.h"

namespace odradek::kafka::serving {

namespace {

// Controllers have no real socket. This is the endpoint that kafka-metadata-quorum also prints.
constexpr char const* quorum_listener_name = "CONTROLLER";
constexpr std::uint16_t quorum_listener_port = 9093;

bool rejected_in_zookeeper_mode(Call& call)
{
    if (!call.broker().config().zookeeper)
        return false;
    call.reject(fmt::format("{} does not exist in ZooKeeper mode; use a KRaft cluster",
                            call.payload().frame.api->name));
    return true;
}

void respond_with_quorum_error(Call& call, DescribeQuorumRequest const& request, Error error)
{
    DescribeQuorumResponse response;
    for (auto const& topic : request.topics) {
        response.topics.push_back({topic.topic_name});
        for (auto const& partition : topic.partitions)
            response.topics.back().partitions.push_back(
                {partition.partition_index, error, default_message(error)});
    }
    call.respond(std::move(response));
}

void respond_with_quorum(Call& call, kafka::DescribeQuorumResponse const& quorum)
{
    if (quorum.error != Error::none)
        return call.respond(DescribeQuorumResponse{quorum.error, default_message(quorum.error)});
    // The leader reports its monotonic clock, which is converted to this broker's wall clock.
    auto const timestamp = [&](Instant time) {
        return time == Instant{} ? -1 : (call.env().wall - (quorum.now - time)).ms();
    };
    auto const state_of = [&](QuorumReplicaState const& state) {
        return DescribeQuorumResponse::ReplicaState{
            state.replica.id.value, state.replica.directory, state.log_end.value,
            timestamp(state.last_fetch), timestamp(state.last_caught_up)};
    };
    DescribeQuorumResponse response;
    DescribeQuorumResponse::PartitionData partition;
    partition.leader_id = quorum.leader.value;
    partition.leader_epoch = quorum.leader_epoch.value;
    partition.high_watermark = quorum.high_watermark.value;
    for (QuorumReplicaState const& voter : quorum.voters) {
        std::int32_t const id = voter.replica.id.value;
        partition.current_voters.push_back(state_of(voter));
        response.nodes.push_back(
            {id, {{quorum_listener_name, fmt::format("controller-{}", id), quorum_listener_port}}});
    }
    for (QuorumReplicaState const& observer : quorum.observers)
        partition.observers.push_back(state_of(observer));
    response.topics.push_back({metadata_topic_name, {std::move(partition)}});
    call.respond(std::move(response));
}

Problem check_voter_cluster_id(Call const& call, std::optional<std::string> const& id)
{
    std::string const& own = call.broker().config().cluster;
    if (!id || *id == own)
        return {};
    return {Error::inconsistent_cluster_id,
            fmt::format(R"(The given id "{}" doesn't match the cluster id "{}")", *id, own)};
}

Problem check_voter_addition(AddRaftVoterRequest const& request)
{
    if (!request.ack_when_committed)
        return invalid_admin_request(
            "Odradek does not simulate AckWhenCommitted=false; set it to true.");
    std::vector<std::string> endpoints;
    for (auto const& listener : request.listeners) {
        if (listener.name == quorum_listener_name)
            return {};
        endpoints.push_back(fmt::format("ListenerName({})={}/<unresolved>:{}", listener.name,
                                        listener.host, listener.port));
    }
    return invalid_admin_request(
        fmt::format("Add voter request didn't include the endpoint (Endpoints(endpoints={{{}}})) "
                    "for the default listener ListenerName({})",
                    fmt::join(endpoints, ", "), quorum_listener_name));
}

template <class Response, class Request>
void forward_voter_change(Call& call, Request change, Problem const& problem)
{
    if (problem.error != Error::none)
        return call.respond(Response{0, problem.error, problem.message});
    call.forward(std::move(change), [](Call& resumed, auto const& outcome) {
        Response response{0, outcome.error,
                          specific_message({outcome.error, outcome.error_message})};
        if (outcome.error != Error::none && !response.error_message)
            response.error_message = default_message(outcome.error);
        resumed.respond(std::move(response));
    });
}

}  // namespace

void handle(Call& call, DescribeQuorumRequest const& request)
{
    if (rejected_in_zookeeper_mode(call))
        return;
    auto const& topics = request.topics;
    if (topics.size() != 1 || topics[0].topic_name != metadata_topic_name ||
        topics[0].partitions.size() != 1 || topics[0].partitions[0].partition_index != 0)
        return respond_with_quorum_error(call, request, Error::unknown_topic_or_partition);
    call.forward(kafka::DescribeQuorumRequest{}, respond_with_quorum);
}

// The new voter is one of the scenario's controllers. Its ID identifies it; its address is not
// used.
void handle(Call& call, AddRaftVoterRequest const& request)
{
    if (rejected_in_zookeeper_mode(call))
        return;
    kafka::AddRaftVoterRequest addition;
    addition.voter = {BrokerId{request.voter_id}, request.voter_directory_id};
    addition.lacks_node.value = true;
    Problem problem = check_voter_cluster_id(call, request.cluster_id);
    if (problem.error == Error::none)
        problem = check_voter_addition(request);
    forward_voter_change<AddRaftVoterResponse>(call, addition, problem);
}

void handle(Call& call, RemoveRaftVoterRequest const& request)
{
    if (rejected_in_zookeeper_mode(call))
        return;
    kafka::RemoveRaftVoterRequest removal;
    removal.voter = {BrokerId{request.voter_id}, request.voter_directory_id};
    forward_voter_change<RemoveRaftVoterResponse>(call, removal,
                                                  check_voter_cluster_id(call, request.cluster_id));
}

void handle(Call& call, UnregisterBrokerRequest const& request)
{
    if (rejected_in_zookeeper_mode(call))
        return;
    kafka::UnregisterBrokerRequest const removal{BrokerId{request.broker_id}};
    call.forward(removal, [](Call& resumed, auto const& outcome) {
        resumed.respond(UnregisterBrokerResponse{0, outcome.error, outcome.message});
    });
}

}  // namespace odradek::kafka::serving
