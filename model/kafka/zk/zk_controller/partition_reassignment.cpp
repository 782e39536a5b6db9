#include "model/kafka/zk/zk_controller/partition_reassignment.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/controller.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/zk_controller.h"
#include "model/base/words/name.h"
#include "model/base/words/partition.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"
#include "model/kafka/zk/zk_controller/replica_state_machine.h"
#include "model/kafka/zk/zk_controller/topic_deletion_manager.h"

namespace odradek::kafka {

namespace {

using BrokerIds = std::vector<BrokerId>;
using ReplicaState = ControllerContext::ReplicaState;

BrokerIds original_replicas(ReplicaAssignment const& assignment)
{
    return without(assignment.replicas, assignment.adding);
}

// ReplicaAssignment.reassignTo
ReplicaAssignment reassigned(ReplicaAssignment const& current, BrokerIds const& target)
{
    BrokerIds const origin = original_replicas(current);
    ReplicaAssignment next{target};
    for (BrokerId const broker : without(origin, target))
        next.replicas.push_back(broker);
    next.adding = without(next.replicas, origin);
    next.removing = without(next.replicas, target);
    return next;
}

std::string reassignment_error_of(ControllerContext const& context,
                                  ReplicaAssignment const& current, BrokerIds const& target)
{
    if (target.empty())
        return "Empty replica list specified in partition reassignment.";
    if (std::set<BrokerId>(target.begin(), target.end()).size() != target.size())
        return "Duplicate replica ids in partition reassignment replica list: " +
               words::ids(target);
    if (std::any_of(target.begin(), target.end(), [](BrokerId broker) { return broker.value < 0; }))
        return "Invalid broker id in replica list: " + words::ids(target);
    BrokerIds const adding = reassigned(current, target).adding;
    if (std::all_of(adding.begin(), adding.end(),
                    [&](BrokerId broker) { return context.is_live(broker); }))
        return {};
    BrokerIds live = context.live_or_shutting_down();
    std::erase_if(live, [&](BrokerId broker) { return !context.is_live(broker); });
    return fmt::format("Replica assignment has brokers that are not alive. Replica list: {}, live "
                       "broker list: {}",
                       words::ids(adding), words::ids(live));
}

}  // namespace

AlterPartitionReassignmentsResponse
PartitionReassignment::alter(AlterPartitionReassignmentsRequest const& request)
{
    AlterPartitionReassignmentsResponse response;
    for (ReassignablePartition const& requested : request.partitions) {
        Refusal refusal = alter_partition(requested);
        if (refusal.error != Error::none &&
            thread_.context.image().topic(requested.partition.topic))
            thread_.note(words::ReassignmentRefused{thread_.trace_name(requested.partition),
                                                    refusal.error, refusal.message});
        response.partitions.push_back(
            {requested.partition, refusal.error, std::move(refusal.message)});
    }
    return response;
}

PartitionReassignment::Refusal
PartitionReassignment::alter_partition(ReassignablePartition const& requested)
{
    ControllerContext& context = thread_.context;
    ReplicaAssignment const current = context.assignment(requested.partition);
    if (requested.replicas)
        if (std::string problem = reassignment_error_of(context, current, *requested.replicas);
            !problem.empty())
            return {Error::invalid_replica_assignment, std::move(problem)};
    if (!requested.replicas && !current.being_reassigned())
        return {Error::no_reassignment_in_progress, "No partition reassignment is in progress."};
    if (current.replicas.empty() || context.is_to_be_deleted(requested.partition.topic))
        return {Error::unknown_topic_or_partition, "The partition does not exist."};
    ReplicaAssignment const next =
        reassigned(current, requested.replicas.value_or(original_replicas(current)));
    PartitionRegistration const* const leadership = context.leadership(requested.partition);
    if (leadership != nullptr &&
        without(leadership->isr, without(current.replicas, next.replicas)).empty() &&
        fixed_or_hit(proposed_fix(thread_.identity.switches[rule::last_in_sync_not_called_off]),
                     "last-in-sync-not-called-off", {requested.partition}))
        return {Error::invalid_replica_assignment,
                "It would delete all replicas that are in sync."};
    if (requested.replicas)
        thread_.note(words::ReassignmentDecided{thread_.trace_name(requested.partition),
                                                current.replicas, *requested.replicas, next.adding,
                                                next.removing});
    else if (leadership != nullptr)
        thread_.note(words::ReassignmentCalledOff{thread_.trace_name(requested.partition),
                                                  next.replicas, leadership->isr});
    advance(requested.partition, next);
    return {};
}

ListPartitionReassignmentsResponse
PartitionReassignment::list(ListPartitionReassignmentsRequest const& request) const
{
    ListPartitionReassignmentsResponse response;
    auto const add = [&](TopicPartition partition) {
        ReplicaAssignment const current = thread_.context.assignment(partition);
        if (current.being_reassigned())
            response.partitions.push_back(
                {partition, current.replicas, current.adding, current.removing});
    };
    if (request.partitions)
        std::for_each(request.partitions->begin(), request.partitions->end(), add);
    else
        thread_.context.image().reassigning().for_each(add);
    return response;
}

void PartitionReassignment::resume(std::optional<std::vector<BrokerId>> const& brokers)
{
    for (TopicPartition const partition : thread_.context.image().reassigning().list()) {
        ReplicaAssignment const current = thread_.context.assignment(partition);
        BrokerIds const target = current.target();
        if (!brokers || std::any_of(target.begin(), target.end(),
                                    [&](BrokerId broker) { return contains(*brokers, broker); }))
            advance(partition, current);
    }
    if (brokers)
        return;
    for (auto const& [partition, target] : std::exchange(thread_.context.former_reassignments, {}))
        if (ReplicaAssignment const current = thread_.context.assignment(partition);
            !current.replicas.empty())
            advance(partition, reassigned(current, target));
}

void PartitionReassignment::on_isr_change(TopicPartition partition)
{
    ReplicaAssignment const current = thread_.context.assignment(partition);
    if (current.being_reassigned() && is_complete(partition, current))
        advance(partition, current);
}

void PartitionReassignment::advance(TopicPartition partition, ReplicaAssignment const& assignment)
{
    ControllerContext& context = thread_.context;
    TopicDeletionManager(thread_).halt_for_reassignment(partition.topic);
    if (ReplicaAssignment const before = context.assignment(partition); before != assignment) {
        write_assignment(partition, assignment);
        // Stop the extra replicas of a cancelled or replaced reassignment.
        stop_replicas(partition, without(before.replicas, assignment.replicas));
        if (assignment.being_reassigned())
            thread_.observe(ReassignmentStarted{partition, assignment.replicas, assignment.adding,
                                                assignment.removing});
        else if (before.being_reassigned())
            thread_.observe(ReassignmentCompleted{partition, assignment.replicas,
                                                  context.leadership(partition)->isr, true});
    }
    if (is_complete(partition, assignment))
        return complete(partition, assignment);
    raise_leader_epoch(partition, assignment);
    for (BrokerId const broker : assignment.adding)
        ReplicaStateMachine(thread_).change({{partition, broker}}, ReplicaState::created);
}

void PartitionReassignment::write_assignment(TopicPartition partition,
                                             ReplicaAssignment const& assignment)
{
    thread_.context.set_assignment(partition, assignment);
    ControllerZkClient(thread_).set_topic_assignment(partition.topic);
}

bool PartitionReassignment::is_complete(TopicPartition partition,
                                        ReplicaAssignment const& assignment)
{
    if (!assignment.being_reassigned())
        return true;
    auto const state = ControllerZkClient(thread_).partition_states({partition}).front();
    return state && without(assignment.target(), state->leader_and_isr.isr).empty();
}

void PartitionReassignment::complete(TopicPartition partition, ReplicaAssignment const& assignment)
{
    ControllerContext& context = thread_.context;
    ReplicaAssignment const target{assignment.target()};
    ReplicaStateMachine(thread_).change(replicas(partition, assignment.adding),
                                        ReplicaState::online);
    context.set_assignment(partition, target);
    move_leader_if_required(partition, target);
    if (assignment.being_reassigned())
        thread_.observe(ReassignmentCompleted{partition, target.replicas,
                                              context.leadership(partition)->isr, false});
    stop_replicas(partition, assignment.removing);
    // Written last, so that a controller that takes over earlier repeats all of these steps.
    write_assignment(partition, target);
    send_update_metadata(thread_, context.live_or_shutting_down(), {partition});
    TopicDeletionManager(thread_).resume({partition.topic});
}

void PartitionReassignment::raise_leader_epoch(TopicPartition partition,
                                               ReplicaAssignment const& assignment)
{
    ControllerZkClient zk(thread_);
    PartitionRegistration const before = *thread_.context.leadership(partition);
    for (;;) {
        auto const state = zk.partition_states({partition}).front();
        // A state from a later epoch means that this controller has been deposed.
        if (!state || state->controller_epoch > thread_.context.epoch)
            return;
        LeaderAndIsr next =
            state->leader_and_isr.with(state->leader_and_isr.leader, state->leader_and_isr.isr);
        ControllerZkClient::Written const written =
            zk.set_partition_states({{partition, next}}).front();
        if (written.code == zookeeper::Code::bad_version)
            continue;
        if (written.code != zookeeper::Code::ok)
            return;
        next.partition_epoch = PartitionEpoch{written.version};
        thread_.put_leadership(partition, next);
        break;
    }
    ControllerRequestBatch batch(thread_);
    if (!thread_.identity.switches[rule::raised_epoch_remembered])
        batch.use_outdated_state(partition, before);
    batch.add_leader_and_isr(original_replicas(assignment), partition);
    batch.add_leader_and_isr(assignment.adding, partition, true);
    batch.send();
}

void PartitionReassignment::move_leader_if_required(TopicPartition partition,
                                                    ReplicaAssignment const& target)
{
    BrokerId const leader = thread_.context.leadership(partition)->leader;
    if (contains(target.replicas, leader) && thread_.context.is_online(leader, partition))
        raise_leader_epoch(partition, target);
    else
        PartitionStateMachine(thread_).change(
            {partition}, ControllerContext::PartitionState::online, ElectionStrategy::reassign);
}

void PartitionReassignment::stop_replicas(TopicPartition partition,
                                          std::vector<BrokerId> const& brokers)
{
    for (ReplicaState const state : {ReplicaState::offline, ReplicaState::deletion_started,
                                     ReplicaState::deletion_successful, ReplicaState::non_existent})
        ReplicaStateMachine(thread_).change(replicas(partition, brokers), state);
}

std::vector<ControllerContext::Replica>
PartitionReassignment::replicas(TopicPartition partition,
                                std::vector<BrokerId> const& brokers) const
{
    std::vector<ControllerContext::Replica> result;
    for (BrokerId const broker : brokers)
        result.push_back({partition, broker});
    return result;
}

}  // namespace odradek::kafka
