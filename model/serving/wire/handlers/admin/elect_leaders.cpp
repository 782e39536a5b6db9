// ElectLeaders (KIP-460). Source: ReplicationControlManager.electLeaders.
#include <numeric>
#include <set>

#include "model/base/messages/elect_leaders.h"
#include "model/serving/wire/handlers/admin/forwarding.h"
#include "model/serving/wire/handlers/error_messages.h"

namespace odradek::kafka::serving {

namespace {

void fail_leader_elections(Call& call, ElectLeadersRequest const& request, Problem const& problem)
{
    ElectLeadersResponse response{0, problem.error};
    // In ZooKeeper mode, only the partitions report that this broker is not the controller.
    if (problem.error == Error::not_controller && request.topic_partitions)
        response.error_code = Error::none;
    if (request.topic_partitions)
        for (auto const& topic : *request.topic_partitions) {
            auto& result = response.replica_election_results.emplace_back();
            result.topic = topic.topic;
            for (std::int32_t const index : topic.partitions)
                result.partition_result.push_back(
                    {index, problem.error, specific_message(problem)});
        }
    call.respond(std::move(response));
}

// Builds the model request, and is its continuation.
class LeaderElections {
public:
    LeaderElections(ElectLeadersRequest const& request, ControllerTopics topics)
        : topics_(std::move(topics)), all_(!request.topic_partitions)
    {
        if (request.topic_partitions) {
            wanted_ = *request.topic_partitions;
            return;
        }
        for (auto const& [name, topic] : topics_.by_name) {
            std::vector<std::int32_t> indexes(static_cast<std::size_t>(topic.partitions));
            std::iota(indexes.begin(), indexes.end(), 0);
            wanted_.push_back({name, std::move(indexes)});
        }
    }

    // Without duplicates, which would be decided twice from the same state.
    std::vector<TopicPartition> partitions() const
    {
        std::set<TopicPartition> distinct;
        for (auto const& topic : wanted_)
            for (std::int32_t const index : topic.partitions)
                if (auto const partition = topics_.partition(topic.topic, index))
                    distinct.insert(*partition);
        return {distinct.begin(), distinct.end()};
    }

    void operator()(Call& call, kafka::ElectLeadersResponse const& elected)
    {
        for (ElectLeadersPartitionResponse const& outcome : elected.partitions)
            errors_[outcome.partition] = outcome.error;
        ElectLeadersResponse response;
        for (auto const& topic : wanted_) {
            auto& results = response.replica_election_results.emplace_back();
            results.topic = topic.topic;
            for (std::int32_t const index : topic.partitions)
                if (auto result = result_of(topic.topic, index);
                    !all_ || result.error_code != Error::election_not_needed)
                    results.partition_result.push_back(std::move(result));
        }
        call.respond(std::move(response));
    }

private:
    ElectLeadersResponse::PartitionResult result_of(std::string const& topic,
                                                    std::int32_t index) const
    {
        auto const partition = topics_.partition(topic, index);
        if (!partition)
            return {index, Error::unknown_topic_or_partition,
                    "No such topic as " + topic.substr(0, max_quoted_topic_bytes)};
        Error const error =
            errors_.contains(*partition) ? errors_.at(*partition) : Error::request_timed_out;
        if (error == Error::unknown_topic_or_partition)
            return {index, error, fmt::format("No such partition as {}-{}", topic, index)};
        if (error == Error::none)
            return {index, error, std::nullopt};
        return {index, error, default_message(error)};
    }

    ControllerTopics topics_;
    bool all_;
    std::vector<ElectLeadersRequest::TopicPartitions> wanted_;
    std::map<TopicPartition, Error> errors_;
};

}  // namespace

void handle(Call& call, ElectLeadersRequest const& request)
{
    if (request.election_type != 0 && request.election_type != 1)
        return fail_leader_elections(call, request,
                                     invalid_admin_request(fmt::format(
                                         "Unknown election type {}", int{request.election_type})));
    find_controller_topics(call, request.timeout_ms, [&request](Call& resumed, auto const& topics) {
        if (topics.error != Error::none)
            return fail_leader_elections(resumed, request, {topics.error, {}});
        LeaderElections elections(request, topics);
        kafka::ElectLeadersRequest election{request.election_type == 1, elections.partitions()};
        resumed.forward(std::move(election), std::move(elections));
    });
}

}  // namespace odradek::kafka::serving
