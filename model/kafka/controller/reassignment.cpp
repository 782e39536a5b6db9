#include "model/kafka/controller/reassignment.h"

#include <algorithm>

#include "model/base/protocol/list_of_brokers.h"
#include "model/kafka/controller/assignment.h"
#include "model/kafka/controller/elections.h"

namespace odradek::kafka {

namespace {

using Brokers = std::vector<BrokerId>;

Brokers ascending(Brokers list)
{
    std::sort(list.begin(), list.end());
    return list;
}

Problem cancel(ControllerView const& cluster, TopicView const& topic, TopicPartition partition,
               PartitionRegistration const& now, std::vector<MetadataRecord>& records, Out& out)
{
    if (!now.reassigning())
        return {Error::no_reassignment_in_progress, "No partition reassignment is in progress."};
    ReassignmentRevert const revert = revert_reassignment(now);
    Election const election = automatic_election(cluster, topic.name());
    if (revert.unclean && election != Election::unclean)
        return {Error::invalid_replica_assignment,
                fmt::format("Unable to revert partition assignment for {}:{} because it would "
                            "require an unclean leader election.",
                            topic.name(), partition.partition)};
    out.note(words::ReassignmentCalledOff{
        {topic.name(), partition.partition}, revert.replicas, revert.isr});
    PartitionChange change{partition, now, revert.isr, now.recovery, election};
    change.target_replicas = revert.replicas;
    change.target_adding.clear();
    change.target_removing.clear();
    build(cluster, change, rules_of(cluster, topic), {}, records, out);
    return {};
}

Problem move(ControllerView const& cluster, TopicView const& topic, TopicPartition partition,
             PartitionRegistration const& now, Brokers const& target,
             std::vector<MetadataRecord>& records, Out& out)
{
    ReassignmentPlan const plan = plan_reassignment(now.replicas, target);
    out.note(words::ReassignmentDecided{
        {topic.name(), partition.partition}, now.replicas, target, plan.adding, plan.removing});
    PartitionChange change{partition, now, now.isr, now.recovery, Election::online};
    change.target_replicas = plan.replicas;
    // What is asked for now replaces what is under way, as far as it says anything.
    if (!plan.removing.empty())
        change.target_removing = plan.removing;
    if (!plan.adding.empty())
        change.target_adding = plan.adding;
    build(cluster, change, rules_of(cluster, topic), {}, records, out);
    return {};
}

Problem alter_one(ControllerView const& cluster, ReassignablePartition const& wanted,
                  std::vector<MetadataRecord>& records, Out& out)
{
    std::optional<TopicView> const topic = cluster.image.topic(wanted.partition.topic);
    if (!topic)
        return {Error::unknown_topic_or_partition,
                fmt::format("Unable to find a topic with ID {}.", wanted.partition.topic.value)};
    PartitionRegistration const* const now = cluster.image.partition(wanted.partition);
    if (now == nullptr)
        return {Error::unknown_topic_or_partition,
                fmt::format("Unable to find partition {}:{}.", topic->name(),
                            wanted.partition.partition)};
    if (!wanted.replicas)
        return cancel(cluster, *topic, wanted.partition, *now, records, out);
    Problem problem = check_assignment(cluster.image, *wanted.replicas, std::nullopt);
    if (problem.error != Error::none)
        return problem;
    std::size_t const factor = without(now->replicas, now->removing).size();
    if (wanted.keeps_replication_factor.value && factor != wanted.replicas->size())
        return {Error::invalid_replication_factor,
                fmt::format("The replication factor is changed from {} to {}", factor,
                            wanted.replicas->size())};
    return move(cluster, *topic, wanted.partition, *now, *wanted.replicas, records, out);
}

}  // namespace

ReassignmentPlan plan_reassignment(Brokers const& current, Brokers const& target)
{
    ReassignmentPlan plan;
    plan.removing = ascending(without(current, target));
    plan.adding = ascending(without(target, current));
    plan.replicas = target;
    plan.replicas.insert(plan.replicas.end(), plan.removing.begin(), plan.removing.end());
    return plan;
}

ReassignmentRevert revert_reassignment(PartitionRegistration const& partition)
{
    ReassignmentRevert revert;
    revert.replicas = without(partition.replicas, partition.adding);
    revert.isr = without(partition.isr, partition.adding);
    if (revert.isr.empty() && !revert.replicas.empty()) {
        revert.isr.push_back(revert.replicas.front());
        revert.unclean = true;
    }
    return revert;
}

Decision<AlterPartitionReassignmentsResponse>
decide_alter_reassignments(ControllerView const& cluster,
                           AlterPartitionReassignmentsRequest const& request, Out& out)
{
    Decision<AlterPartitionReassignmentsResponse> decision;
    for (ReassignablePartition const& wanted : request.partitions) {
        Problem problem = alter_one(cluster, wanted, decision.records, out);
        if (problem.error != Error::none)
            out.note(words::ReassignmentRefused{named(cluster.image, wanted.partition),
                                                problem.error, problem.message});
        decision.response.partitions.push_back(
            {wanted.partition, problem.error, std::move(problem.message)});
    }
    return decision;
}

ListPartitionReassignmentsResponse
list_reassignments(MetadataImage const& committed, ListPartitionReassignmentsRequest const& request)
{
    ListPartitionReassignmentsResponse response;
    auto const add = [&](TopicPartition partition) {
        PartitionRegistration const* const now = committed.partition(partition);
        if (now != nullptr && now->reassigning())
            response.partitions.push_back({partition, now->replicas, now->adding, now->removing});
    };
    if (request.partitions)
        std::for_each(request.partitions->begin(), request.partitions->end(), add);
    else
        committed.reassigning().for_each(add);
    return response;
}

}  // namespace odradek::kafka
