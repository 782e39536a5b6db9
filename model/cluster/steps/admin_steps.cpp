#include "model/cluster/steps/admin_steps.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/reconfiguration.h"
#include "model/base/messages/alter_partition_reassignments.h"
#include "model/base/messages/create_partitions.h"
#include "model/base/messages/delete_topics.h"
#include "model/base/messages/elect_leaders.h"
#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/quorum/add_raft_voter.h"
#include "model/base/messages/quorum/remove_raft_voter.h"
#include "model/base/messages/unregister_broker.h"
#include "model/base/messages/update_features.h"
#include "model/base/protocol/client_quota_entity.h"
#include "model/cluster/process.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

CreateTopicsRequest create_request(Topic const& topic)
{
    CreateTopicsRequest request;
    request.name = topic.name;
    request.partitions = topic.partitions;
    request.replication_factor = static_cast<std::int16_t>(topic.replication_factor);
    if (!topic.assignment.empty()) {
        // An assignment must cover all partitions, and implies the replication factor.
        request.partitions = -1;
        request.replication_factor = -1;
        for (auto const& [partition, replicas] : topic.assignment) {
            std::vector<BrokerId> ids;
            for (std::int32_t const id : replicas)
                ids.push_back(BrokerId{id});
            request.assignment.push_back(std::move(ids));
        }
    }
    for (auto const& [key, value] : topic.config)
        request.configs.push_back({key, value});
    return request;
}

AdminRequest alter_request(ConfigDetails const& details)
{
    AlterConfigsResource resource;
    ClientQuotaEntity const quota{details.user, details.client_id};
    if (!quota.empty())
        resource.resource = resource_of(quota);
    else if (!details.topic.empty())
        resource.resource = "topic " + details.topic;
    else if (!details.group.empty())
        resource.resource = "group " + details.group;
    else
        resource.resource = "broker " + (details.broker ? std::to_string(*details.broker) : "");
    auto const add = [&](ConfigMap const& map, ConfigOperation operation) {
        for (auto const& [key, value] : map)
            resource.configs.push_back({key, operation, value});
    };
    add(details.set, ConfigOperation::set);
    add(details.append, ConfigOperation::append);
    add(details.subtract, ConfigOperation::subtract);
    for (std::string const& key : details.remove)
        resource.configs.push_back({key, ConfigOperation::remove, std::nullopt});
    if (!quota.empty())
        return AlterClientQuotasRequest{{std::move(resource)}};
    return IncrementalAlterConfigsRequest{{std::move(resource)}};
}

bool names_share_group(Situation const& cluster, std::string const& group)
{
    for (NodeId const node : cluster.roster.brokers())
        for (auto const& shard_entry :
             cluster.engine.process(node).as<Broker>()->groups().shards().entries())
            if (shard_entry.shard.share && shard_entry.shard.share->view(group) != nullptr)
                return true;
    return is_share_group(cluster.scenario, group);
}

std::vector<GroupReset::Partition> listed_partitions(std::vector<PartitionsOfTopic> const& topics,
                                                     MetadataImage const& image)
{
    std::vector<GroupReset::Partition> partitions;
    for (PartitionsOfTopic const& entry : topics) {
        auto const topic = image.topic(std::string_view(entry.topic));
        for (std::int32_t p = 0; topic && p < topic->partition_count(); ++p)
            if (entry.partitions.empty() ||
                std::find(entry.partitions.begin(), entry.partitions.end(), p) !=
                    entry.partitions.end())
                partitions.push_back({entry.topic, {topic->id(), p}});
    }
    return partitions;
}

namespace {

// kafka-metadata-quorum add-controller and remove-controller (KIP-853).
void change_voters(Verb verb, std::vector<NodeId> const& targets, Situation const& cluster,
                   AdminPlan& plan)
{
    for (NodeId const node : targets)
        if (verb == Verb::add_controller) {
            AddRaftVoterRequest request;
            request.voter = cluster.controllers().key_of(node);
            request.node = node;
            plan.requests.emplace_back(request);
        } else {
            RemoveRaftVoterRequest request;
            request.voter = cluster.controllers().key_of(node);
            plan.requests.emplace_back(request);
        }
}

// The forwarding broker validates a change first. That is the target broker, or any broker for a
// cluster-wide default (ConfigAdminManager.validateBrokerConfigChange).
std::string config_change_error(ConfigDetails const& details, Situation const& cluster)
{
    if (!details.topic.empty() || !details.group.empty() || !details.user.empty() ||
        !details.client_id.empty())
        return {};
    for (NodeId const node : cluster.roster.brokers()) {
        std::int32_t const id = cluster.roster.broker_id(node).value;
        if (!cluster.engine.running(node) || details.broker.value_or(id) != id)
            continue;
        Broker const& broker = *cluster.engine.process(node).as<Broker>();
        ConfigMap cluster_defaults = broker.image().configs("broker ");
        ConfigMap broker_overrides = broker.image().configs(fmt::format("broker {}", id));
        ConfigMap& altered = details.broker ? broker_overrides : cluster_defaults;
        for (auto const& [key, value] : details.set)
            altered[key] = value;
        for (std::string const& key : details.remove)
            altered.erase(key);
        KafkaVersion const version = broker.config().version;
        return reconfiguration_error(
            version, broker.told(),
            with_dynamic(version, broker.config().server, cluster_defaults, broker_overrides));
    }
    return {};
}

AdminRequest elect_leaders(ElectLeadersDetails const& details, Situation const& cluster)
{
    ElectLeadersRequest request;
    request.unclean = details.unclean;
    cluster.image().for_each_partition([&](TopicPartition id, PartitionRegistration const&) {
        bool const named = details.topic.empty() || cluster.names.topic(id.topic) == details.topic;
        if (named && (!details.partition || *details.partition == id.partition))
            request.partitions.push_back(id);
    });
    return request;
}

// The admin client sends these requests to the partition leaders.
void delete_records(DeleteRecordsDetails const& details, Situation const& cluster, AdminPlan& plan)
{
    DeleteRecordsOrder order;
    for (DeleteRecordsDetails::Partition const& entry : details.list)
        order.partitions.push_back({entry.topic, entry.partition, Offset{entry.before}});
    std::vector<std::int32_t> partitions = details.partitions;
    if (std::optional<TopicView> const topic = cluster.image().topic(details.topic);
        topic && partitions.empty())
        for (std::int32_t p = 0; p < static_cast<std::int32_t>(topic->partition_count()); ++p)
            partitions.push_back(p);
    for (std::int32_t const p : partitions)
        order.partitions.push_back({details.topic, p, Offset{details.before}});
    if (order.partitions.empty())
        plan.refusals.push_back(fmt::format("topic {} does not exist", details.topic));
    else
        plan.requests.emplace_back(BrokerOrder(std::move(order)));
}

AdminRequest add_partitions(AddPartitionsDetails const& details)
{
    CreatePartitionsRequest request;
    request.name = details.topic;
    request.count = details.partitions;
    for (std::vector<std::int32_t> const& replicas : details.assignments) {
        std::vector<BrokerId>& ids = request.assignments.emplace_back();
        for (std::int32_t const id : replicas)
            ids.push_back(BrokerId{id});
    }
    return request;
}

// Draws up to `count` distinct registered brokers.
std::vector<BrokerId> draw_replicas(TopicPartition partition, std::size_t count,
                                    MetadataImage const& image, sim::Chance& chance)
{
    static constexpr sim::Site site("timeline.reassign");
    std::vector<BrokerId> candidates;
    for (BrokerRegistration const& broker : image.brokers())
        candidates.push_back(broker.id);
    std::vector<BrokerId> drawn;
    std::uint64_t const actor = (std::uint64_t{partition.topic.value} << 32U) |
                                static_cast<std::uint32_t>(partition.partition);
    while (drawn.size() < count && !candidates.empty()) {
        auto const at = candidates.begin() +
                        static_cast<std::ptrdiff_t>(chance.below(site, actor, candidates.size()));
        drawn.push_back(*at);
        candidates.erase(at);
    }
    return drawn;
}

// Converts a random reassignment to the explicit form of a kafka-reassign-partitions file.
ReassignDetails explicit_reassignment(AlterPartitionReassignmentsRequest const& request,
                                      Names const& names)
{
    ReassignDetails details;
    for (auto const& [id, replicas, keeps_factor] : request.partitions) {
        details.partitions.push_back({names.topic(id.topic), id.partition, {}});
        for (BrokerId const replica : *replicas)
            details.partitions.back().replicas.push_back(replica.value);
    }
    return details;
}

void reassign(ReassignDetails const& details, Situation const& cluster, sim::Chance& chance,
              AdminPlan& plan)
{
    MetadataImage const& image = cluster.image();
    AlterPartitionReassignmentsRequest request;
    AlterReplicaLogDirsOrder directories{{}, true};
    for (ReassignDetails::Partition const& entry : details.partitions) {
        std::optional<TopicView> const topic = image.topic(entry.topic);
        if (!topic) {
            plan.refusals.push_back(fmt::format("topic {} does not exist", entry.topic));
            continue;
        }
        std::vector<BrokerId> replicas;
        for (std::int32_t const id : entry.replicas)
            replicas.push_back(BrokerId{id});
        for (std::size_t i = 0; i < std::min(entry.log_dirs.size(), replicas.size()); ++i)
            if (entry.log_dirs[i] != "any")
                directories.replicas.push_back(
                    {replicas[i],
                     {entry.topic, entry.partition, normalized_log_dir(entry.log_dirs[i])}});
        request.partitions.push_back({{topic->id(), entry.partition}, std::move(replicas)});
    }
    auto const add_partition = [&](TopicPartition id, PartitionRegistration const& partition) {
        bool const named = details.topic.empty() || cluster.names.topic(id.topic) == details.topic;
        if (!named || (details.partition && *details.partition != id.partition))
            return;
        if (details.cancel && partition.reassigning())
            request.partitions.push_back({id, std::nullopt});
        else if (!details.cancel) {
            // Exclude the replicas that an ongoing reassignment is adding.
            std::size_t const count = partition.replicas.size() - partition.adding.size();
            request.partitions.push_back({id, draw_replicas(id, count, image, chance)});
        }
    };
    if (details.partitions.empty())
        image.for_each_partition(add_partition);
    if (request.partitions.empty())
        return;
    if (details.partitions.empty() && !details.cancel)
        plan.drawn = explicit_reassignment(request, cluster.names);
    plan.requests.emplace_back(std::move(request));
    if (!directories.replicas.empty())
        plan.requests.emplace_back(BrokerOrder(std::move(directories)));
}

void update_features(UpdateFeaturesDetails const& details, Situation const& cluster,
                     AdminPlan& plan)
{
    for (auto const& [feature, level] : details.levels)
        if (std::string error = cluster.controllers().unsupported_feature_error(feature, level);
            !error.empty()) {
            plan.refusals.push_back(std::move(error));
            return;
        }
    UpdateFeaturesRequest request;
    UpgradeType const type = details.type == "upgrade"          ? UpgradeType::upgrade
                             : details.type == "safe-downgrade" ? UpgradeType::safe_downgrade
                                                                : UpgradeType::unsafe_downgrade;
    for (auto const& [feature, level] : details.levels)
        request.updates.push_back({feature, level, type});
    plan.requests.emplace_back(std::move(request));
}

AdminRequest delete_offsets(DeleteOffsetsDetails const& details, Situation const& cluster)
{
    if (names_share_group(cluster, details.group)) {
        ShareGroupAdminRequest share{ShareAdminOperation::delete_offsets, details.group};
        for (PartitionsOfTopic const& entry : details.topics)
            share.offsets.push_back({entry.topic});
        return GroupOrder{details.group, std::move(share)};
    }
    MetadataImage const& image = cluster.image();
    OffsetDeleteRequest request;
    request.group = details.group;
    for (GroupReset::Partition const& entry : listed_partitions(details.topics, image))
        request.partitions.push_back(entry.id);
    return GroupOrder{details.group, std::move(request)};
}

}  // namespace

AdminPlan admin_plan(Action const& action, std::vector<NodeId> const& targets,
                     Situation const& cluster, sim::Chance& chance)
{
    AdminPlan plan;
    std::vector<AdminRequest>& requests = plan.requests;
    switch (action.verb) {
    case Verb::create_topic:
        requests.emplace_back(create_request(std::get<CreateTopicDetails>(action.with).topic));
        break;
    case Verb::delete_topic:
        requests.emplace_back(DeleteTopicsRequest{std::get<DeleteTopicDetails>(action.with).topic});
        break;
    case Verb::delete_records:
        delete_records(std::get<DeleteRecordsDetails>(action.with), cluster, plan);
        break;
    case Verb::add_partitions:
        requests.push_back(add_partitions(std::get<AddPartitionsDetails>(action.with)));
        break;
    case Verb::config: {
        auto const& details = std::get<ConfigDetails>(action.with);
        if (std::string error = config_change_error(details, cluster); !error.empty())
            plan.refusals.push_back(std::move(error));
        else
            requests.emplace_back(alter_request(details));
        break;
    }
    case Verb::elect_leaders:
        // The parser cannot check the topics of external clients.
        if (auto const& details = std::get<ElectLeadersDetails>(action.with);
            cluster.scenario.external && !details.topic.empty() &&
            !cluster.image().topic(details.topic))
            plan.refusals.push_back(fmt::format("topic {} does not exist", details.topic));
        else
            requests.push_back(elect_leaders(details, cluster));
        break;
    case Verb::reassign:
        reassign(std::get<ReassignDetails>(action.with), cluster, chance, plan);
        break;
    case Verb::move_replica:
        plan_replica_move(action, targets, cluster, chance, plan);
        break;
    case Verb::update_features:
        update_features(std::get<UpdateFeaturesDetails>(action.with), cluster, plan);
        break;
    case Verb::unregister_broker:
        requests.emplace_back(UnregisterBrokerRequest{
            BrokerId{std::get<UnregisterBrokerDetails>(action.with).broker}});
        break;
    case Verb::add_controller:
    case Verb::remove_controller:
        change_voters(action.verb, targets, cluster, plan);
        break;
    case Verb::delete_offsets:
        requests.push_back(delete_offsets(std::get<DeleteOffsetsDetails>(action.with), cluster));
        break;
    case Verb::delete_group: {
        std::string const& group = std::get<DeleteGroupDetails>(action.with).group;
        requests.emplace_back(GroupOrder{group, DeleteGroupsRequest{group}});
        break;
    }
    default:
        ENSURE(false, "every admin action has a case here");
    }
    return plan;
}

}  // namespace odradek::kafka
