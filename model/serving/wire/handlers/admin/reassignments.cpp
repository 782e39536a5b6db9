// AlterPartitionReassignments and ListPartitionReassignments (KIP-455, KIP-860).
// Source: ReplicationControlManager.
#include "model/base/messages/alter_partition_reassignments.h"
#include "model/base/messages/list_partition_reassignments.h"
#include "model/serving/wire/handlers/admin/forwarding.h"

namespace odradek::kafka::serving {

namespace {

void respond_with_reassignments(Call& call, AlterPartitionReassignmentsRequest const& request,
                                ControllerTopics const& topics,
                                kafka::AlterPartitionReassignmentsResponse const& altered)
{
    std::map<TopicPartition, Problem> outcomes;
    for (ReassignmentPartitionResponse const& outcome : altered.partitions)
        outcomes[outcome.partition] = {outcome.error, outcome.message};
    auto const outcome_of = [&](std::string const& topic, std::int32_t index) -> Problem {
        if (altered.error != Error::none)
            return {altered.error, {}};
        if (auto const partition = topics.partition(topic, index))
            return outcomes.at(*partition);
        return {Error::unknown_topic_or_partition,
                fmt::format("Unable to find a topic named {}.",
                            topic.substr(0, max_quoted_topic_bytes))};
    };
    AlterPartitionReassignmentsResponse response{0, request.allow_replication_factor_change,
                                                 altered.error, std::nullopt};
    for (auto const& topic : request.topics) {
        response.responses.push_back({topic.name});
        for (auto const& partition : topic.partitions) {
            auto& result = response.responses.back().partitions.emplace_back();
            result.partition_index = partition.partition_index;
            report_problem(result, outcome_of(topic.name, partition.partition_index));
        }
    }
    call.respond(std::move(response));
}

// The last entry of a repeated partition applies, as in Kafka's ZooKeeper mode.
kafka::AlterPartitionReassignmentsRequest
translate_reassignments(AlterPartitionReassignmentsRequest const& request,
                        ControllerTopics const& topics)
{
    std::map<TopicPartition, std::optional<std::vector<BrokerId>>> targets;
    for (auto const& topic : request.topics)
        for (auto const& requested : topic.partitions)
            if (auto const partition = topics.partition(topic.name, requested.partition_index))
                targets[*partition] = requested.replicas
                                          ? std::optional{to_broker_ids(*requested.replicas)}
                                          : std::nullopt;
    kafka::AlterPartitionReassignmentsRequest translated;
    for (auto const& [partition, replicas] : targets)
        translated.partitions.push_back(
            {partition, replicas, {!request.allow_replication_factor_change}});
    return translated;
}

void respond_with_ongoing_reassignments(Call& call, ControllerTopics const& topics,
                                        kafka::ListPartitionReassignmentsResponse const& listed)
{
    auto const numbers = [](std::vector<BrokerId> const& brokers) {
        std::vector<std::int32_t> ids;
        ids.reserve(brokers.size());
        for (BrokerId const broker : brokers)
            ids.push_back(broker.value);
        return ids;
    };
    using Ongoing = ListPartitionReassignmentsResponse::OngoingPartitionReassignment;
    std::map<TopicId, std::vector<Ongoing>> ongoing;
    for (OngoingReassignment const& reassignment : listed.partitions)
        ongoing[reassignment.partition.topic].push_back(
            {reassignment.partition.partition, numbers(reassignment.replicas),
             numbers(reassignment.adding), numbers(reassignment.removing)});
    ListPartitionReassignmentsResponse response{0, listed.error, std::nullopt};
    for (auto const& [name, topic] : topics.by_name)
        if (ongoing.contains(topic.id))
            response.topics.push_back({name, std::move(ongoing[topic.id])});
    call.respond(std::move(response));
}

kafka::ListPartitionReassignmentsRequest
translate_reassignment_filter(ListPartitionReassignmentsRequest const& request,
                              ControllerTopics const& topics)
{
    if (!request.topics)
        return {};
    std::vector<TopicPartition> partitions;
    for (auto const& topic : *request.topics)
        for (std::int32_t const index : topic.partition_indexes)
            if (auto const partition = topics.partition(topic.name, index))
                partitions.push_back(*partition);
    return {std::move(partitions)};
}

}  // namespace

void handle(Call& call, AlterPartitionReassignmentsRequest const& request)
{
    if (request.topics.empty())
        return call.respond(AlterPartitionReassignmentsResponse{});
    find_controller_topics(call, request.timeout_ms, [&request](Call& resumed, auto const& topics) {
        if (topics.error != Error::none)
            return respond_with_reassignments(resumed, request, topics, {topics.error, {}});
        resumed.forward(translate_reassignments(request, topics),
                        [&request, topics](Call& last, auto const& altered) {
                            respond_with_reassignments(last, request, topics, altered);
                        });
    });
}

void handle(Call& call, ListPartitionReassignmentsRequest const& request)
{
    find_controller_topics(call, std::nullopt, [&request](Call& resumed, auto const& topics) {
        if (topics.error != Error::none)
            return respond_with_ongoing_reassignments(resumed, topics, {topics.error, {}});
        resumed.forward(translate_reassignment_filter(request, topics),
                        [topics](Call& last, auto const& listed) {
                            respond_with_ongoing_reassignments(last, topics, listed);
                        });
    });
}

}  // namespace odradek::kafka::serving
