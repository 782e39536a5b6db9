// Metadata, DescribeCluster and DescribeTopicPartitions: views of the broker's metadata image.
// Source: KafkaApis, KRaftMetadataCache, DescribeTopicPartitionsRequestHandler.
#include "model/base/messages/metadata.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/protocol/internal_topics.h"
#include "model/base/protocol/topic_uuid.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/controller/topics.h"
#include "model/serving/wire/handlers/cluster/broker_endpoints.h"

namespace odradek::kafka::serving {

namespace {

// Per request. Clients repeat the request until all of their topics exist.
constexpr std::int64_t max_auto_created_partitions = 1'000;
// Automatic creation stops at this many partitions, as far as the broker knows them.
constexpr std::int64_t auto_creation_partition_limit = 10'000;
// The default of max.request.partition.size.limit.
constexpr std::int32_t max_partitions_per_page = 2'000;
constexpr sim::Site advertised_controller_site("wire.advertised-controller");

// Clients cannot reach a KRaft controller, so Kafka names a random broker, which forwards.
BrokerId advertised_controller(Call const& call)
{
    if (call.broker().config().zookeeper && !call.broker().has_kraft_controller())
        return call.broker().controller();
    std::vector<BrokerId> live;
    for (BrokerRegistration const& broker : call.image().brokers())
        if (has_live_endpoint(call, broker.id))
            live.push_back(broker.id);
    return live.empty() ? no_broker
                        : live[call.env().below(advertised_controller_site, live.size())];
}

std::vector<std::int32_t> replica_node_ids(std::vector<BrokerId> const& brokers)
{
    std::vector<std::int32_t> ids;
    ids.reserve(brokers.size());
    for (BrokerId const broker : brokers)
        ids.push_back(broker.value);
    return ids;
}

// The fields that Metadata and DescribeTopicPartitions have in common.
template <class Result>
Result partition_metadata(Call const& call, PartitionRegistration const& partition,
                          std::int32_t index)
{
    Result result;
    result.partition_index = index;
    result.leader_id =
        (has_live_endpoint(call, partition.leader) ? partition.leader : no_broker).value;
    result.leader_epoch = partition.leader_epoch.value;
    result.replica_nodes = replica_node_ids(partition.replicas);
    result.isr_nodes = replica_node_ids(partition.isr);
    for (BrokerId const replica : partition.replicas)
        if (!has_live_endpoint(call, replica) ||
            !call.image().broker(replica)->has_online_directory(partition.directory_of(replica)))
            result.offline_replicas.push_back(replica.value);
    return result;
}

// The topic fields that both APIs have in common, without the partitions.
template <class Result>
Result topic_metadata(std::string const& name, std::optional<TopicView> topic)
{
    Result result{.name = name, .is_internal = is_internal_topic_name(name)};
    if (topic)
        result.topic_id = uuid_of(topic->id());
    else
        result.error_code = topic_name_problem(name).empty() ? Error::unknown_topic_or_partition
                                                             : Error::invalid_topic_exception;
    return result;
}

std::set<std::string> visible_topic_names(Call const& call)
{
    std::set<std::string> names;
    for (TopicView const& topic : call.image().topics())
        if (call.permits(AclOperation::describe, AclResource::topic, topic.name()))
            names.insert(topic.name());
    return names;
}

// -- Metadata -------------------------------------------------------------------------------------

using MetadataTopicResult = MetadataResponse::MetadataResponseTopic;

MetadataTopicResult metadata_of_topic(Call const& call, std::string const& name)
{
    auto const topic = call.image().topic(name);
    auto result = topic_metadata<MetadataTopicResult>(name, topic);
    auto const is_down = [&](std::int32_t id) { return !has_live_endpoint(call, BrokerId{id}); };
    for (std::int32_t i = 0; topic && i < topic->partition_count(); ++i) {
        PartitionRegistration const* const partition = call.image().partition({topic->id(), i});
        if (partition == nullptr)
            continue;  // With ZooKeeper, the controller has not sent it yet.
        auto described =
            partition_metadata<MetadataResponse::MetadataResponsePartition>(call, *partition, i);
        if (call.version() == 0 && std::erase_if(described.replica_nodes, is_down) +
                                           std::erase_if(described.isr_nodes, is_down) !=
                                       0)
            described.error_code = Error::replica_not_available;
        if (described.leader_id == no_broker.value)
            described.error_code =
                call.version() >= 6 && call.image().broker(partition->leader) != nullptr
                    ? Error::listener_not_found
                    : Error::leader_not_available;
        result.partitions.push_back(std::move(described));
    }
    return result;
}

// Returns the names to describe, and adds the topics that fail to the response. If any topic has an
// ID, the names in the request are ignored.
std::set<std::string>
select_metadata_topics(Call const& call,
                       std::vector<MetadataRequest::MetadataRequestTopic> const& topics,
                       MetadataResponse& response)
{
    std::set<std::string> names;
    std::set<Uuid> ids;
    bool any_unnamed = false;
    for (auto const& topic : topics) {
        any_unnamed = any_unnamed || !topic.name;
        names.insert(topic.name.value_or(""));
        if (topic.topic_id != Uuid{})
            ids.insert(topic.topic_id);
    }
    if (ids.empty() && !any_unnamed) {
        std::erase_if(names, [&](std::string const& name) {
            Error const denial = call.authorize_topic(AclOperation::describe, name);
            if (denial != Error::none)
                response.topics.push_back({denial, name});
            return denial != Error::none;
        });
        return names;
    }
    names.clear();
    bool const supports_ids = call.version() >= 12;
    if (ids.empty() || !supports_ids) {
        response.error_code = supports_ids ? Error::unknown_server_error : Error::invalid_request;
        for (auto const& topic : topics)
            response.topics.push_back(
                {response.error_code, topic.name.value_or(""), topic.topic_id});
        return names;
    }
    for (Uuid const id : ids) {
        std::optional<std::string> const name = call.topic_name(id);
        Error const error =
            name ? call.authorize_topic(AclOperation::describe, *name) : Error::unknown_topic_id;
        if (name && error == Error::none)
            names.insert(*name);
        else
            response.topics.push_back({error, std::nullopt, id});
    }
    return names;
}

// A broker with ZooKeeper creates the topic itself, so it knows more than one that forwards.
Error auto_creation_status(Call const& call, MetadataTopicResult const& topic)
{
    Broker const& broker = call.broker();
    if (!broker.config().zookeeper || broker.has_kraft_controller())
        return Error::unknown_topic_or_partition;
    bool const lacks_brokers = std::cmp_less(call.image().brokers().size(),
                                             broker.config().broker->default_replication_factor);
    return lacks_brokers && !topic.is_internal ? Error::invalid_replication_factor
                                               : Error::leader_not_available;
}

bool has_room_for_auto_creation(Call const& call)
{
    return call.image().partition_count() + call.broker().config().broker->num_partitions <=
           auto_creation_partition_limit;
}

// Selects the unknown topics to create, and sets their error codes.
std::vector<std::string> select_auto_created_topics(Call& call, MetadataResponse& response)
{
    std::vector<std::string> names;
    std::optional<bool> has_room;
    std::int64_t const partitions = call.broker().config().broker->num_partitions;
    for (MetadataTopicResult& topic : response.topics) {
        if ((topic.error_code == Error::unknown_topic_or_partition ||
             topic.error_code == Error::invalid_topic_exception) &&
            !call.is_granted_on_cluster(AclOperation::create) &&
            call.authorize_topic(AclOperation::create, topic.name.value_or("")) != Error::none)
            topic = {Error::topic_authorization_failed, topic.name, {}, topic.is_internal};
        // ControllerApis.createTopics refuses the name of the metadata log's directory.
        if (topic.error_code != Error::unknown_topic_or_partition ||
            topic.name == metadata_topic_name)
            continue;
        if (!has_room)
            has_room = has_room_for_auto_creation(call);
        if (!*has_room && !topic.is_internal) {
            call.warn(fmt::format("topics are not created automatically beyond {} partitions; "
                                  "delete unused topics, or use CreateTopics",
                                  auto_creation_partition_limit));
            continue;
        }
        topic.error_code = auto_creation_status(call, topic);
        if (std::ssize(names) * partitions < max_auto_created_partitions)
            names.push_back(topic.name.value_or(""));
    }
    return names;
}

// -- DescribeTopicPartitions ----------------------------------------------------------------------

DescribeTopicPartitionsResponse
page_of_partitions(Call const& call, std::set<std::string> const& names,
                   DescribeTopicPartitionsRequest::Cursor const& cursor, std::int32_t limit)
{
    using Response = DescribeTopicPartitionsResponse;
    Response response;
    for (auto name = names.lower_bound(cursor.topic_name); name != names.end(); ++name) {
        if (limit == 0) {
            response.next_cursor = Response::Cursor{*name, 0};
            return response;
        }
        auto const topic = call.image().topic(*name);
        auto& result = response.topics.emplace_back(
            topic_metadata<Response::DescribeTopicPartitionsResponseTopic>(*name, topic));
        result.topic_authorized_operations = call.authorized_operations(AclResource::topic, *name);
        std::int32_t index = *name == cursor.topic_name ? cursor.partition_index : 0;
        for (; topic && index < topic->partition_count(); ++index, --limit) {
            if (limit == 0) {
                response.next_cursor = Response::Cursor{*name, index};
                return response;
            }
            PartitionRegistration const& partition = topic->partition(index);
            auto& described = result.partitions.emplace_back(
                partition_metadata<Response::DescribeTopicPartitionsResponsePartition>(
                    call, partition, index));
            described.eligible_leader_replicas = replica_node_ids(partition.elr);
            described.last_known_elr = replica_node_ids(partition.last_known_elr);
        }
    }
    return response;
}

}  // namespace

void handle(Call& call, MetadataRequest const& request)
{
    MetadataResponse response;
    std::set<std::string> const names =
        !request.topics || (call.version() == 0 && request.topics->empty())
            ? visible_topic_names(call)
            : select_metadata_topics(call, *request.topics, response);
    if (response.error_code != Error::none)
        return call.respond(std::move(response));
    for (std::string const& name : names) {
        auto& topic = response.topics.emplace_back(metadata_of_topic(call, name));
        if (request.include_topic_authorized_operations)
            topic.topic_authorized_operations =
                call.authorized_operations(AclResource::topic, name);
    }
    kafka::MetadataRequest creation;
    if (request.allow_auto_topic_creation &&
        call.broker().config().broker->auto_create_topics_enable)
        creation.creates.value = select_auto_created_topics(call, response);
    for (BrokerRegistration const& broker : call.image().brokers())
        if (has_live_endpoint(call, broker.id))
            response.brokers.push_back(
                broker_endpoint<MetadataResponse::MetadataResponseBroker>(call, broker));
    response.cluster_id = call.broker().config().cluster;
    response.controller_id = advertised_controller(call).value;
    if (request.include_cluster_authorized_operations)
        response.cluster_authorized_operations =
            call.authorized_operations(AclResource::cluster, cluster_resource_name);
    // Also if there is nothing to create, so that the request counts against its quota.
    call.ask(std::move(creation),
             [ready = std::move(response)](Call& resumed, kafka::MetadataResponse const&) mutable {
                 resumed.respond(std::move(ready));
             });
}

void handle(Call& call, DescribeClusterRequest const& request)
{
    constexpr std::int8_t broker_type = 1;
    constexpr std::int8_t controller_type = 2;
    if (request.endpoint_type == controller_type)
        return call.respond(DescribeClusterResponse{
            .error_code = Error::mismatched_endpoint_type,
            .error_message = "The request was sent to an endpoint of type BROKER, but we wanted an "
                             "endpoint of type CONTROLLER"});
    if (request.endpoint_type != broker_type)
        return call.respond(
            DescribeClusterResponse{.error_code = Error::unsupported_endpoint_type,
                                    .error_message = fmt::format("Unsupported endpoint type {}",
                                                                 int{request.endpoint_type})});
    DescribeClusterResponse response{.cluster_id = call.broker().config().cluster};
    if (BrokerId const controller = advertised_controller(call);
        has_live_endpoint(call, controller))
        response.controller_id = controller.value;
    for (BrokerRegistration const& broker : call.image().brokers())
        if (call.port(broker.id) >= 0 && (!broker.fenced || request.include_fenced_brokers)) {
            response.brokers.push_back(
                broker_endpoint<DescribeClusterResponse::DescribeClusterBroker>(call, broker));
            response.brokers.back().is_fenced = broker.fenced;
        }
    if (request.include_cluster_authorized_operations)
        response.cluster_authorized_operations =
            call.authorized_operations(AclResource::cluster, cluster_resource_name);
    call.respond(std::move(response));
}

void handle(Call& call, DescribeTopicPartitionsRequest const& request)
{
    if (call.broker().config().zookeeper)
        return call.reject("DescribeTopicPartitions requires KRaft mode; use Metadata");
    auto names = request.topics.empty() ? visible_topic_names(call) : std::set<std::string>{};
    for (auto const& topic : request.topics)
        names.insert(topic.name);
    auto const cursor = request.cursor.value_or(DescribeTopicPartitionsRequest::Cursor{});
    if (cursor.partition_index < 0 ||
        (request.cursor && !request.topics.empty() && !names.contains(cursor.topic_name))) {
        DescribeTopicPartitionsResponse response;
        for (auto const& topic : request.topics)
            response.topics.push_back({Error::invalid_request, topic.name});
        return call.respond(std::move(response));
    }
    std::vector<std::string> denied;
    for (auto name = names.lower_bound(cursor.topic_name); name != names.end();)
        if (request.topics.empty() ||
            call.authorize_topic(AclOperation::describe, *name) == Error::none)
            ++name;
        else
            denied.push_back(names.extract(name++).value());
    DescribeTopicPartitionsResponse response = page_of_partitions(
        call, names, cursor,
        std::clamp(request.response_partition_limit, 1, max_partitions_per_page));
    for (std::string const& name : denied)
        response.topics.push_back({Error::topic_authorization_failed, name});
    call.respond(std::move(response));
}

}  // namespace odradek::kafka::serving
