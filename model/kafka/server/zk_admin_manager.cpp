#include "model/kafka/server/zk_admin_manager.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/topic.h"
#include "model/kafka/controller/topics.h"
#include "model/kafka/server/replica_assignment.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site assignment_site("zookeeper.replica-assignment");

}  // namespace

ZkAdminManager::ZkAdminManager(ControllerConfig config, KafkaVersion version,
                               ProtocolSwitches switches)
    : config_(std::move(config)), version_(version), switches_(switches)
{
}

Message ZkAdminManager::response_to(Message const& request, Problem const& problem)
{
    if (holds_alternative<CreateTopicsRequest>(request))
        return CreateTopicsResponse{problem.error, problem.message};
    if (holds_alternative<CreatePartitionsRequest>(request))
        return CreatePartitionsResponse{problem.error, problem.message};
    if (holds_alternative<DeleteTopicsRequest>(request))
        return DeleteTopicsResponse{problem.error, problem.message};
    if (holds_alternative<ReadTopicConfigsRequest>(request))
        return ReadTopicConfigsResponse{problem.error, {}};
    if (auto const* const quotas = get_if<AlterClientQuotasRequest>(&request)) {
        AlterClientQuotasResponse response;
        for (AlterConfigsResource const& resource : quotas->entries)
            response.entries.push_back({resource.resource, problem.error, problem.message});
        return response;
    }
    IncrementalAlterConfigsResponse response;
    for (AlterConfigsResource const& resource :
         get<IncrementalAlterConfigsRequest>(request).resources)
        response.resources.push_back({resource.resource, problem.error, problem.message});
    return response;
}

// -- Validation and replica placement, before any ZooKeeper request -------------------------------
struct ZkAdminManager::Validator {
    ZkAdminManager const& manager;
    Context const& at;
    std::vector<std::vector<BrokerId>>& assignment;

    Problem operator()(CreateTopicsRequest const& message) const
    {
        if (at.cache.topic(message.name))
            return {Error::topic_already_exists,
                    fmt::format("Topic '{}' already exists.", message.name)};
        if (std::string const problem = topic_name_problem(message.name); !problem.empty())
            return {Error::invalid_topic_exception, "Topic name is invalid: " + problem};
        if (!message.assignment.empty()) {
            assignment = message.assignment;
            return message.partitions == -1 && message.replication_factor == -1
                       ? check_manual_assignment()
                       : Problem{Error::invalid_request,
                                 "Both numPartitions or replicationFactor and replicasAssignments "
                                 "were set. Both cannot be used at the same time."};
        }
        return assign(message);
    }
    Problem operator()(DeleteTopicsRequest const& message) const
    {
        auto const topic = at.cache.topic(message.name);
        if (topic && message.id.value && topic->id() != *message.id.value)
            return {Error::unknown_topic_id, {}};
        if (topic)
            return {};
        return {Error::unknown_topic_or_partition,
                "This server does not host this topic-partition."};
    }

private:
    // AdminZkClient.validateTopicCreate, which does not check that the brokers exist.
    Problem check_manual_assignment() const
    {
        for (std::vector<BrokerId> replicas : assignment) {
            if (replicas.size() != assignment.front().size())
                return {Error::invalid_replica_assignment,
                        "All partitions should have the same number of replicas"};
            std::sort(replicas.begin(), replicas.end());
            if (std::adjacent_find(replicas.begin(), replicas.end()) != replicas.end())
                return {Error::invalid_replica_assignment, "Duplicate replica assignment found"};
        }
        return {};
    }
    Problem assign(CreateTopicsRequest const& message) const
    {
        std::int32_t const partitions =
            message.partitions == -1 ? manager.config_.num_partitions : message.partitions;
        std::int32_t const factor = message.replication_factor == -1
                                        ? manager.config_.default_replication_factor
                                        : message.replication_factor;
        std::vector<BrokerMetadata> brokers;
        for (BrokerRegistration const& broker : at.cache.brokers())
            brokers.push_back({broker.id, broker.rack});
        if (partitions <= 0)
            return {Error::invalid_partitions, "Number of partitions must be larger than 0."};
        if (factor <= 0)
            return {Error::invalid_replication_factor, "Replication factor must be larger than 0."};
        if (factor > static_cast<std::int32_t>(brokers.size()))
            return {Error::invalid_replication_factor,
                    fmt::format("Replication factor: {} larger than available brokers: {}.", factor,
                                brokers.size())};
        assignment = assign_replicas_to_brokers(brokers, partitions, factor, [&](std::uint64_t n) {
            return at.env.below(assignment_site, n);
        });
        return {};
    }
};

void ZkAdminManager::begin(Context const& at, std::optional<RequestId> request, Message message)
{
    // Several clients may trigger the automatic creation of the same topic.
    if (auto const* const automatic = get_if<CreateTopicsRequest>(&message); automatic && !request)
        for (Call const& other : calls_)
            if (auto const* const known = get_if<CreateTopicsRequest>(&other.message);
                known != nullptr && known->name == automatic->name && !known->options.validate_only)
                return;
    Call call{request, std::move(message), at.cache};
    Validator const check{*this, at, call.assignment};
    Problem problem;
    if (auto const* const creation = get_if<CreateTopicsRequest>(&call.message))
        problem = check(*creation);
    else if (auto const* const deletion = get_if<DeleteTopicsRequest>(&call.message))
        problem = check(*deletion);
    if (problem.error != Error::none)
        return refuse(at, call, problem);
    calls_.push_back(std::move(call));
    if (resume(at, calls_.back()))
        calls_.pop_back();
}

// -- Execution ------------------------------------------------------------------------------------
void ZkAdminManager::on_zookeeper(Context const& at, zookeeper::Client::Event const& event)
{
    for (auto call = calls_.begin(); call != calls_.end();)
        if (call->task.on_event(at.env, at.client, event, at.out) && resume(at, *call))
            call = calls_.erase(call);
        else
            ++call;
}

void ZkAdminManager::finish(Context const& at, Call const& call, Message response) const
{
    if (call.request)
        at.out.reply(*call.request, std::move(response));
}

void ZkAdminManager::refuse(Context const& at, Call const& call, Problem const& problem) const
{
    using RefusedOperation = words::TopicRefused::Wish;
    auto const refused = [&](std::string const& topic, RefusedOperation operation) {
        at.out.note(words::TopicRefused{topic, operation, problem.error, problem.message});
    };
    if (auto const* const creation = get_if<CreateTopicsRequest>(&call.message))
        refused(creation->name, RefusedOperation::create);
    else if (auto const* const growth = get_if<CreatePartitionsRequest>(&call.message))
        refused(growth->name, RefusedOperation::grow);
    else if (auto const* const deletion = get_if<DeleteTopicsRequest>(&call.message))
        refused(deletion->name, RefusedOperation::remove);
    finish(at, call, response_to(call.message, problem));
}

// -- Waiting for the metadata cache ---------------------------------------------------------------
void ZkAdminManager::wait_for(Context const& at, Call const& call, std::string topic,
                              std::int32_t partitions, Duration timeout, CreatedTopic created)
{
    if (!call.request)
        return;
    delayed_.push_back({*call.request, std::move(topic), partitions,
                        holds_alternative<CreatePartitionsRequest>(call.message),
                        at.env.now + timeout, created});
    on_metadata(at);
}

bool ZkAdminManager::is_in_cache(MetadataImage const& cache, Delayed const& delayed)
{
    auto const topic = cache.topic(delayed.topic);
    if (delayed.partitions == 0)
        return !topic;
    for (std::int32_t i = 0; i < delayed.partitions; ++i) {
        PartitionRegistration const* const partition =
            topic ? cache.partition({topic->id(), i}) : nullptr;
        if (partition == nullptr || partition->leader == no_broker)
            return false;
    }
    return true;
}

void ZkAdminManager::on_metadata(Context const& at)
{
    auto const try_complete = [&](Delayed const& delayed) {
        bool const in_cache = is_in_cache(at.cache, delayed);
        if (!in_cache && at.env.now < delayed.deadline)
            return false;
        Error const error = in_cache ? Error::none : Error::request_timed_out;
        if (delayed.partitions == 0)
            at.out.reply(delayed.request, DeleteTopicsResponse{error, {}});
        else if (delayed.adds_partitions)
            at.out.reply(delayed.request, CreatePartitionsResponse{error, {}});
        else
            at.out.reply(delayed.request, CreateTopicsResponse{error, {}, {delayed.created}});
        return true;
    };
    if (delayed_.empty())
        return;
    delayed_.erase(std::remove_if(delayed_.begin(), delayed_.end(), try_complete), delayed_.end());
    arm(at);
}

void ZkAdminManager::on_timer(Context const& at) { on_metadata(at); }

void ZkAdminManager::arm(Context const& at) const
{
    Instant deadline = Instant::never();
    for (Delayed const& delayed : delayed_)
        deadline = std::min(deadline, delayed.deadline);
    if (delayed_.empty())
        at.out.cancel(timer(TimerKind::delayed_create));
    else
        at.out.arm(timer(TimerKind::delayed_create), deadline - at.env.now);
}

}  // namespace odradek::kafka
