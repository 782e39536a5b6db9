// The ZooKeeper operations of admin requests. The code is sequential, and is replayed after each
// response (model/kafka/zk/zookeeper/resumable_task.h). Source: AdminZkClient, KafkaZkClient.
#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/controller.h"
#include "model/base/words/topic.h"
#include "model/kafka/controller/configs.h"
#include "model/kafka/controller/topics.h"
#include "model/kafka/server/replica_assignment.h"
#include "model/kafka/server/zk_admin_manager.h"
#include "model/kafka/server/zk_requests.h"

namespace odradek::kafka {

namespace {

// KafkaZkClient.setOrCreateEntityConfigs. Writes fail after a KRaft controller has taken over
// (KAFKA-16539).
Problem write_configs(zookeeper::ResumableTask& task, std::string const& entity, ConfigMap configs)
{
    zookeeper::ClientResponse const& controller =
        zk::call(task, zk::get_data(ControllerZNode::path()));
    auto const moved = [&](std::string_view reason) {
        return Problem{Error::stale_controller_epoch,
                       fmt::format("Cannot set entity configs for {} {}.", entity, reason)};
    };
    if (controller.code != zk::Code::ok)
        return moved("when there is no controller");
    if (read<ControllerZNode>(controller.results.front().data).kraft_controller_epoch > Epoch{0})
        return moved("directly when there is a KRaft controller");
    std::string const path = "/config/" + entity;
    zookeeper::ContentsRef const data = znode(ConfigEntityZNode{std::move(configs)});
    zk::Request set{zk::Operation{.verb = zk::OpCode::check,
                                  .path = ControllerZNode::path(),
                                  .version = controller.results.front().stat.version},
                    zk::set_data(path, data).front()};
    zk::Code const code = zk::call(task, set).code;
    if (code == zk::Code::no_node)  // A (user, client ID) entity may need its parent znodes.
        for (std::size_t end = path.find('/', path.find(entity) + entity.find('/') + 1);
             end != std::string::npos; end = path.find('/', end + 1))
            zk::call(task, zk::create(path.substr(0, end)));
    if (code == zk::Code::no_node &&
        zk::call(task, zk::create(path, data)).code == zk::Code::node_exists)
        zk::call(task, std::move(set));
    return code == zk::Code::bad_version ? moved("while the controller changes") : Problem{};
}

bool collides(std::string first, std::string other)
{
    std::replace(first.begin(), first.end(), '.', '_');
    std::replace(other.begin(), other.end(), '.', '_');
    return first == other;
}

}  // namespace

struct ZkAdminManager::Executor {
    ZkAdminManager& manager;
    Context const& at;
    Call const& call;
    zookeeper::ResumableTask& task;

    void operator()(CreateTopicsRequest const& message) const
    {
        std::vector<ConfigEntry> entries = message.configs;
        Problem problem = check_new(message);
        if (problem.error == Error::none)
            problem = check_topic_configs(manager.version_, entries);
        if (problem.error != Error::none)
            return manager.refuse(at, call, problem);
        CreatedTopic created = created_topic({}, call.assignment);
        if (message.options.validate_only)
            return manager.finish(at, call, CreateTopicsResponse{Error::none, {}, {created}});
        ConfigMap configs;
        for (ConfigEntry const& config : entries)
            configs[config.key] = config.value;
        // These writes are not atomic: a failure between them leaves an orphaned configuration.
        problem = write_configs(task, "topics/" + message.name, std::move(configs));
        if (problem.error != Error::none)
            return manager.refuse(at, call, problem);
        TopicZNode topic;
        for (std::vector<BrokerId> const& replicas : call.assignment)
            topic.partitions.push_back({replicas});
        // Unlike Kafka, where topic IDs are random: a znode's version serves as a counter.
        topic.topic = created.id = TopicId{static_cast<std::uint32_t>(
            zk::call(task, zk::set_data(TopicZNode::parent())).results.front().stat.version)};
        if (zk::call(task, zk::create(TopicZNode::path(message.name), znode(std::move(topic))))
                .code != zk::Code::ok)
            return manager.refuse(at, call, exists(message.name));
        for (ConfigEntry const& config : entries)
            at.out.observe(ConfigChanged{"topic " + message.name, config.key, config.value});
        at.out.note(words::TopicDecided{message.name, call.assignment.size(),
                                        call.assignment.front().size()});
        manager.wait_for(at, call, message.name, created.partitions, message.options.timeout,
                         created);
    }

    void operator()(DeleteTopicsRequest const& message) const
    {
        if (zk::call(task, zk::exists(TopicZNode::path(message.name))).code != zk::Code::ok)
            return manager.refuse(
                at, call,
                {Error::unknown_topic_or_partition,
                 fmt::format("Topic `{}` to delete does not exist", message.name)});
        // If the deletion was already requested, both requests wait for it.
        zk::call(task, zk::create(DeleteTopicZNode::path(message.name)));
        auto const topic = call.cache.topic(message.name);
        at.out.note(words::TopicRemoved{message.name, topic ? topic->partition_count() : 0});
        manager.wait_for(at, call, message.name, 0, message.options.timeout);
    }

    void operator()(CreatePartitionsRequest const& message) const
    {
        // The name becomes part of a path.
        if (std::string const problem = topic_name_problem(message.name); !problem.empty())
            return manager.refuse(at, call, {Error::unknown_topic_or_partition, problem});
        if (zk::call(task, zk::exists(DeleteTopicZNode::path(message.name))).code == zk::Code::ok)
            return manager.refuse(
                at, call, {Error::invalid_topic_exception, "The topic is queued for deletion."});
        zookeeper::ClientResponse const& found =
            zk::call(task, zk::get_data(TopicZNode::path(message.name)));
        if (found.code != zk::Code::ok)
            return manager.refuse(at, call,
                                  {Error::unknown_topic_or_partition,
                                   fmt::format("The topic '{}' does not exist.", message.name)});
        TopicZNode topic = read<TopicZNode>(found.results.front().data);
        auto const before = static_cast<std::int32_t>(topic.partitions.size());
        if (Problem const problem = add_partitions(message, topic); problem.error != Error::none)
            return manager.refuse(at, call, problem);
        if (message.options.validate_only)
            return manager.finish(at, call, CreatePartitionsResponse{});
        zk::call(task, zk::set_data(TopicZNode::path(message.name), znode(std::move(topic))));
        at.out.note(words::TopicGrows{message.name, before, message.count});
        manager.wait_for(at, call, message.name, message.count, message.options.timeout);
    }

    void operator()(IncrementalAlterConfigsRequest const& message) const
    {
        manager.finish(
            at, call,
            IncrementalAlterConfigsResponse{alter_resources(message.resources, message.options)});
    }

    void operator()(AlterClientQuotasRequest const& message) const
    {
        manager.finish(
            at, call, AlterClientQuotasResponse{alter_resources(message.entries, message.options)});
    }

    void operator()(ReadTopicConfigsRequest const& message) const
    {
        std::vector<zk::Request> reads;
        reads.reserve(message.topics.size());
        for (std::string const& topic : message.topics)
            reads.push_back(zk::get_data("/config/topics/" + topic));
        ReadTopicConfigsResponse response;
        for (zookeeper::ClientResponse const& found : zk::call(task, std::move(reads))) {
            std::vector<ConfigEntry>& entries = response.configs.emplace_back();
            for (auto const& [key, value] : zk::config_in(found))
                entries.push_back({key, value});
        }
        manager.finish(at, call, std::move(response));
    }

private:
    static Problem exists(std::string const& topic)
    {
        return {Error::topic_already_exists, fmt::format("Topic '{}' already exists.", topic)};
    }

    // AdminZkClient.validateTopicCreate
    Problem check_new(CreateTopicsRequest const& message) const
    {
        std::vector<zookeeper::ClientResponse> const& existing = zk::call(
            task, std::vector<zk::Request>{zk::exists(DeleteTopicZNode::path(message.name)),
                                           zk::exists(TopicZNode::path(message.name))});
        if (existing.front().code == zk::Code::ok)
            return {Error::topic_already_exists,
                    fmt::format("Topic '{}' is marked for deletion.", message.name)};
        if (existing.back().code == zk::Code::ok)
            return exists(message.name);
        if (message.name.find_first_of("._") == std::string::npos)
            return {};
        for (std::string const& other :
             zk::call(task, zk::get_children(TopicZNode::parent())).results.front().children)
            if (collides(other, message.name))
                return {Error::invalid_topic_exception,
                        fmt::format("Topic '{}' collides with existing topics: {}", message.name,
                                    other)};
        return {};
    }

    // Placement continues from the start index of the topic's first partition.
    Problem add_partitions(CreatePartitionsRequest const& message, TopicZNode& topic) const
    {
        auto const present = static_cast<std::int32_t>(topic.partitions.size());
        for (ReplicaAssignment const& partition : topic.partitions)
            if (partition.being_reassigned())
                return {Error::reassignment_in_progress,
                        fmt::format("A partition reassignment is in progress for the topic '{}'.",
                                    message.name)};
        if (message.count < present)
            return {Error::invalid_partitions,
                    fmt::format("Topic currently has {} partitions, which is higher than the "
                                "requested {}.",
                                present, message.count)};
        if (message.count == present)
            return {Error::invalid_partitions,
                    fmt::format("Topic already has {} partitions.", present)};
        std::int32_t const added_count = message.count - present;
        std::vector<BrokerId> const first = topic.partitions.front().replicas;
        std::vector<std::vector<BrokerId>> added = message.assignments;
        if (added.empty() && !message.is_manual.value) {
            std::vector<BrokerMetadata> brokers;
            std::int32_t start = 0;
            for (BrokerRegistration const& broker : call.cache.brokers()) {
                if (broker.id < first.front())
                    ++start;
                brokers.push_back({broker.id, broker.rack});
            }
            if (first.size() > brokers.size())
                return {Error::invalid_replication_factor,
                        fmt::format("Replication factor: {} larger than available brokers: {}.",
                                    first.size(), brokers.size())};
            start = start == static_cast<std::int32_t>(brokers.size()) ? 0 : start;
            added = assign_replicas_to_brokers(brokers, added_count,
                                               static_cast<std::int32_t>(first.size()), {},
                                               {start, present});
        } else if (added.size() != static_cast<std::size_t>(added_count)) {
            return {Error::invalid_replica_assignment,
                    fmt::format("Increasing the number of partitions by {} but {} assignments "
                                "provided.",
                                added_count, added.size())};
        }
        for (std::vector<BrokerId>& replicas : added) {
            if (Problem problem = check_assignment(call.cache, replicas, first.size());
                problem.error != Error::none)
                return problem;
            topic.partitions.push_back({std::move(replicas)});
        }
        return {};
    }

    std::vector<AlterConfigsResourceResponse>
    alter_resources(std::vector<AlterConfigsResource> const& resources,
                    AdminOptions const& options) const
    {
        std::vector<AlterConfigsResourceResponse> results;
        for (AlterConfigsResource const& resource : resources) {
            Problem problem = alter(resource, options);
            results.push_back({resource.resource, problem.error, std::move(problem.message)});
        }
        return results;
    }

    Problem alter(AlterConfigsResource const& resource, AdminOptions const& options) const
    {
        std::string const entity = zk::entity_of(resource.resource);
        if (entity.empty())
            return {Error::invalid_request,
                    "AlterConfigs is only supported for topics and brokers"};
        ConfigMap configs = zk::config_in(zk::call(task, zk::get_data("/config/" + entity)));
        MetadataImage present = call.cache;
        present.set_configs(resource.resource, configs);
        // Trace the decision only once, not on each replay.
        Out discarded;
        IncrementalAlterConfigsRequest const single{{resource}, options};
        Decision<IncrementalAlterConfigsResponse> const decision = decide_alter_configs(
            {present, manager.config_, manager.version_, manager.switches_}, single,
            task.is_new() && !options.validate_only ? at.out : discarded);
        AlterConfigsResourceResponse const& result = decision.response.resources.front();
        if (result.error != Error::none || options.validate_only)
            return {result.error, result.message};
        for (MetadataRecord const& record : decision.records)
            if (auto const* const change = std::get_if<ConfigRecord>(&record)) {
                if (change->value)
                    configs[change->key] = *change->value;
                else
                    configs.erase(change->key);
            }
        Problem problem = write_configs(task, entity, std::move(configs));
        for (MetadataRecord const& record : decision.records)
            if (auto const* const change = std::get_if<ConfigRecord>(&record);
                change != nullptr && problem.error == Error::none && task.is_new())
                at.out.observe(
                    ConfigChanged{change->resource, change->key, change->value.value_or("")});
        if (problem.error == Error::none)
            zk::call(task, zk::Request{zk::Operation{.verb = zk::OpCode::create,
                                                     .path = ConfigChangeZNode::sequence_path(),
                                                     .data = znode(ConfigChangeZNode{entity}),
                                                     .sequential = true}});
        return problem;
    }
};

bool ZkAdminManager::resume(Context const& at, Call& call)
{
    auto const work = [&](zookeeper::ResumableTask& task) {
        Executor const execute{*this, at, call, task};
        if (auto const* const creation = get_if<CreateTopicsRequest>(&call.message))
            execute(*creation);
        else if (auto const* const deletion = get_if<DeleteTopicsRequest>(&call.message))
            execute(*deletion);
        else if (auto const* const growth = get_if<CreatePartitionsRequest>(&call.message))
            execute(*growth);
        else if (auto const* const quotas = get_if<AlterClientQuotasRequest>(&call.message))
            execute(*quotas);
        else if (auto const* const query = get_if<ReadTopicConfigsRequest>(&call.message))
            execute(*query);
        else
            execute(get<IncrementalAlterConfigsRequest>(call.message));
    };
    try {
        return call.task.run(at.env, at.client, at.out, work);
    } catch (zk::SessionExpired const&) {
        refuse(at, call, {Error::unknown_server_error, "The ZooKeeper session has expired."});
        return true;
    }
}

}  // namespace odradek::kafka
