// CreateTopics and CreatePartitions. Unlike Kafka, each topic of a request is committed separately.
// Source: ControllerApis, ReplicationControlManager; KafkaApis for ZooKeeper mode.
#include <algorithm>

#include <fmt/ranges.h>

#include "model/base/process/draw_uuid.h"
#include "model/base/protocol/internal_topics.h"
#include "model/base/protocol/topic_uuid.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/controller/topics.h"
#include "model/serving/wire/handlers/admin/config_resources.h"
#include "model/serving/wire/handlers/admin/resource_limits.h"
#include "model/serving/wire/handlers/security/error_responses.h"

namespace odradek::kafka::serving {

namespace {

using CreatableTopic = CreateTopicsRequest::CreatableTopic;
using CreatableTopicResult = CreateTopicsResponse::CreatableTopicResult;

constexpr sim::Site validated_topic_id_site("wire.validated-topic-id");

// The first entry for each name, in request order, and whether the name is repeated.
template <class Topic>
std::vector<std::pair<Topic const*, bool>> distinct_topic_entries(std::vector<Topic> const& topics)
{
    std::vector<std::pair<Topic const*, bool>> entries;
    std::map<std::string_view, std::size_t> positions;
    for (Topic const& topic : topics) {
        auto const [known, is_new] = positions.emplace(topic.name, entries.size());
        if (is_new)
            entries.emplace_back(&topic, false);
        else
            entries[known->second].second = true;
    }
    return entries;
}

Problem fixed_internal_topic(std::string const& name)
{
    return {Error::policy_violation,
            fmt::format("Odradek does not simulate creating or resizing {} from a client; set its "
                        "partition count in the scenario's cluster.config.",
                        name)};
}

// The last value of a repeated key applies.
ConfigMap creation_configs_of(CreatableTopic const& topic)
{
    ConfigMap configs;
    for (auto const& config : topic.configs)
        configs[config.name] = config.value.value_or("");
    return configs;
}

Problem translate_creatable_topic(Call const& call, CreatableTopic const& topic,
                                  kafka::CreateTopicsRequest& creation)
{
    if (topic.name == metadata_topic_name)
        return invalid_admin_request(
            fmt::format("Creation of internal topic {} is prohibited.", topic.name));
    if (!call.is_granted_on_cluster(AclOperation::create) &&
        call.authorize_topic(AclOperation::create, topic.name) != Error::none)
        return {Error::topic_authorization_failed, "Authorization failed."};
    if (is_internal_topic_name(topic.name) && !call.image().topic(topic.name))
        return fixed_internal_topic(topic.name);
    std::vector<std::string_view> nulls;
    for (auto const& config : topic.configs)
        if (!config.value)
            nulls.push_back(config.name);
    if (!nulls.empty())
        return {Error::invalid_config, fmt::format("Null value not supported for topic configs: {}",
                                                   fmt::join(nulls, ","))};
    for (auto const& [key, value] : creation_configs_of(topic))
        creation.configs.push_back({key, value});
    std::map<std::int32_t, std::vector<BrokerId>> replicas;
    for (auto const& assignment : topic.assignments)
        if (!replicas.emplace(assignment.partition_index, to_broker_ids(assignment.broker_ids))
                 .second)
            return {Error::invalid_replica_assignment,
                    fmt::format("Found multiple manual partition assignments for partition {}",
                                assignment.partition_index)};
    for (auto& [index, brokers] : replicas) {
        if (index != std::ssize(creation.assignment))
            return {Error::invalid_replica_assignment,
                    "partitions should be a consecutive 0-based integer sequence"};
        creation.assignment.push_back(std::move(brokers));
    }
    return {};
}

// The continuation of CreateTopics. Its pointers refer to the decoded request.
struct TopicCreations {
    bool validate_only{false};
    std::vector<CreatableTopic const*> forwarded;
    std::vector<CreatableTopicResult> refused;

    void operator()(Call& call, std::vector<kafka::CreateTopicsResponse> const& outcomes) const
    {
        // Unlike Kafka, which reports the static defaults of the controller.
        ServerConfigs const server = local_server_configs(call);
        CreateTopicsResponse response;
        for (std::size_t i = 0; i < outcomes.size(); ++i) {
            CreatableTopicResult& result = response.topics.emplace_back();
            result.name = forwarded[i]->name;
            report_problem(result, {outcomes[i].error, outcomes[i].message});
            if (result.error_code != Error::none)
                continue;
            CreatedTopic const& created = outcomes[i].created.value;
            if (!validate_only)
                result.topic_id = uuid_of(created.id);
            else if (!has_zookeeper_controller(call))
                result.topic_id = draw_uuid_bits(call.env(), validated_topic_id_site);
            if (!call.permits(AclOperation::describe_configs, AclResource::topic, result.name)) {
                result.topic_config_error_code = Error::topic_authorization_failed;
                continue;
            }
            result.num_partitions = created.partitions;
            result.replication_factor = created.replication_factor;
            for (DescribedConfig const& config :
                 describe_topic_configs(server, creation_configs_of(*forwarded[i])))
                result.configs->push_back({config.name, config.value, false,
                                           config_source_id(config.source()), config.sensitive});
        }
        response.topics.insert(response.topics.end(), refused.begin(), refused.end());
        call.respond(std::move(response));
    }
};

}  // namespace

void handle(Call& call, CreateTopicsRequest const& request)
{
    if (expires_in_controller_queue(call, request.timeout_ms))
        return respond_with_error(call, Error::request_timed_out);
    Problem const duplicate = invalid_admin_request(has_zookeeper_controller(call)
                                                        ? "Found multiple entries for this topic."
                                                        : "Duplicate topic name.");
    std::int32_t const default_partitions = call.broker().config().broker->num_partitions;
    TopicCreations pending{request.validate_only, {}, {}};
    std::vector<kafka::CreateTopicsRequest> creations;
    std::int64_t partitions = 0;
    PartitionLimit limit(call);
    for (auto const& [topic, is_repeated] : distinct_topic_entries(request.topics)) {
        kafka::CreateTopicsRequest creation{topic->name, topic->num_partitions,
                                            topic->replication_factor};
        creation.options = admin_options(request.validate_only, request.timeout_ms);
        Problem problem =
            is_repeated ? duplicate : translate_creatable_topic(call, *topic, creation);
        if (problem.error == Error::none) {
            partitions +=
                std::max<std::int64_t>(requested_partitions(creation, default_partitions), 0);
            problem = limit.admit(creation);
        }
        if (problem.error != Error::none) {
            pending.refused.push_back({topic->name, {}, problem.error, problem.message});
            continue;
        }
        pending.forwarded.push_back(topic);
        creations.push_back(std::move(creation));
    }
    if (partitions > max_records_per_operation)
        return respond_with_error(call, Error::policy_violation,
                                  "Excessively large number of partitions per request.");
    call.forward_batch(std::move(creations), &TopicBatchRequest::creations,
                       &TopicBatchResponse::creations, std::move(pending));
}

void handle(Call& call, CreatePartitionsRequest const& request)
{
    CreatePartitionsResponse response;
    std::vector<kafka::CreatePartitionsRequest> additions;
    PartitionLimit limit(call);
    for (auto const& [topic, is_repeated] : distinct_topic_entries(request.topics)) {
        kafka::CreatePartitionsRequest addition{topic->name, topic->count};
        addition.options = admin_options(request.validate_only, request.timeout_ms);
        Problem problem;
        if (expires_in_controller_queue(call, request.timeout_ms))
            problem.error = Error::request_timed_out;
        else if (is_repeated)
            problem =
                invalid_admin_request(has_zookeeper_controller(call) ? "Duplicate topic in request."
                                                                     : "Duplicate topic name.");
        else if (call.authorize_topic(AclOperation::alter, topic->name) != Error::none)
            problem.error = Error::topic_authorization_failed;
        else if (is_internal_topic_name(topic->name))
            problem = fixed_internal_topic(topic->name);
        else
            problem = limit.admit(addition);
        response.results.push_back({topic->name, problem.error, specific_message(problem)});
        if (problem.error != Error::none)
            continue;
        addition.is_manual.value = topic->assignments.has_value();
        if (topic->assignments)
            for (auto const& assignment : *topic->assignments)
                addition.assignments.push_back(to_broker_ids(assignment.broker_ids));
        additions.push_back(std::move(addition));
    }
    call.forward_batch(std::move(additions), &TopicBatchRequest::additions,
                       &TopicBatchResponse::additions,
                       [response](Call& resumed, auto const& outcomes) mutable {
                           report_forwarded(response.results, outcomes);
                           resumed.respond(std::move(response));
                       });
}

}  // namespace odradek::kafka::serving
