#include "model/kafka/zk/zk_controller/partition_reassignment.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/controller.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/words/name.h"
#include "model/base/words/partition.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"
#include "model/kafka/zk/zk_controller/replica_state_machine.h"
#include "model/kafka/zk/zk_controller/topic_deletion_manager.h"

namespace odradek::kafka {

namespace {

using Ids = std::vector<BrokerId>;
using ReplicaState = ControllerContext::ReplicaState;

Ids origin_of(ReplicaAssignment const& assignment)
{
    return without(assignment.replicas, assignment.adding);
}

// ReplicaAssignment.reassignTo
ReplicaAssignment reassigned(ReplicaAssignment const& now, Ids const& target)
{
    Ids const origin = origin_of(now);
    ReplicaAssignment next{target};
    for (BrokerId const broker : without(origin, target))
        next.replicas.push_back(broker);
    next.adding = without(next.replicas, origin);
    next.removing = without(next.replicas, target);
    return next;
}

std::string reassignment_error_of(ControllerContext const& context, ReplicaAssignment const& now,
                                  Ids const& target)
{
    if (target.empty())
        return "Empty replica list specified in partition reassignment.";
    if (std::set<BrokerId>(target.begin(), target.end()).size() != target.size())
        return "Duplicate replica ids in partition reassignment replica list: " +
               words::ids(target);
    if (std::any_of(target.begin(), target.end(), [](BrokerId one) { return one.value < 0; }))
        return "Invalid broker id in replica list: " + words::ids(target);
    Ids const adding = reassigned(now, target).adding;
    if (std::all_of(adding.begin(), adding.end(),
                    [&](BrokerId one) { return context.is_live(one); }))
        return {};
    Ids live = context.live_or_shutting_down();
    std::erase_if(live, [&](BrokerId one) { return !context.is_live(one); });
    return fmt::format("Replica assignment has brokers that are not alive. Replica list: {}, live "
                       "broker list: {}",
                       words::ids(adding), words::ids(live));
}

}  // namespace

AlterPartitionReassignmentsResponse
PartitionReassignment::alter(AlterPartitionReassignmentsRequest const& request)
{
    AlterPartitionReassignmentsResponse response;
    for (ReassignablePartition const& wanted : request.partitions) {
        Refusal refusal = alter_one(wanted);
        if (refusal.error != Error::none && thread_.context.image().topic(wanted.partition.topic))
            thread_.note(words::ReassignmentRefused{thread_.named(wanted.partition), refusal.error,
                                                    refusal.message});
        response.partitions.push_back(
            {wanted.partition, refusal.error, std::move(refusal.message)});
    }
    return response;
}

PartitionReassignment::Refusal PartitionReassignment::alter_one(ReassignablePartition const& wanted)
{
    ControllerContext& context = thread_.context;
    ReplicaAssignment const now = context.assignment(wanted.partition);
    if (wanted.replicas)
        if (std::string flaw = reassignment_error_of(context, now, *wanted.replicas); !flaw.empty())
            return {Error::invalid_replica_assignment, std::move(flaw)};
    if (!wanted.replicas && !now.being_reassigned())
        return {Error::no_reassignment_in_progress, "No partition reassignment is in progress."};
    if (now.replicas.empty() || context.is_to_be_deleted(wanted.partition.topic))
        return {Error::unknown_topic_or_partition, "The partition does not exist."};
    ReplicaAssignment const next = reassigned(now, wanted.replicas.value_or(origin_of(now)));
    PartitionRegistration const* const led = context.leadership(wanted.partition);
    if (led != nullptr && without(led->isr, without(now.replicas, next.replicas)).empty() &&
        fixed_or_hit(proposed_fix(thread_.is.switches.last_in_sync_not_called_off),
                     "last-in-sync-not-called-off", {wanted.partition}))
        return {Error::invalid_replica_assignment,
                "It would delete all replicas that are in sync."};
    if (wanted.replicas)
        thread_.note(words::ReassignmentDecided{thread_.named(wanted.partition), now.replicas,
                                                *wanted.replicas, next.adding, next.removing});
    else if (led != nullptr)
        thread_.note(
            words::ReassignmentCalledOff{thread_.named(wanted.partition), next.replicas, led->isr});
    advance(wanted.partition, next);
    return {};
}

ListPartitionReassignmentsResponse
PartitionReassignment::list(ListPartitionReassignmentsRequest const& request) const
{
    ListPartitionReassignmentsResponse response;
    auto const add = [&](TopicPartition partition) {
        ReplicaAssignment const now = thread_.context.assignment(partition);
        if (now.being_reassigned())
            response.partitions.push_back({partition, now.replicas, now.adding, now.removing});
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
        ReplicaAssignment const now = thread_.context.assignment(partition);
        Ids const target = now.target();
        if (!brokers || std::any_of(target.begin(), target.end(),
                                    [&](BrokerId one) { return contains(*brokers, one); }))
            advance(partition, now);
    }
    if (brokers)
        return;
    for (auto const& [partition, target] : std::exchange(thread_.context.former_reassignments, {}))
        if (ReplicaAssignment const now = thread_.context.assignment(partition);
            !now.replicas.empty())
            advance(partition, reassigned(now, target));
}

void PartitionReassignment::on_isr_change(TopicPartition partition)
{
    ReplicaAssignment const now = thread_.context.assignment(partition);
    if (now.being_reassigned() && is_complete(partition, now))
        advance(partition, now);
}

void PartitionReassignment::advance(TopicPartition partition, ReplicaAssignment const& wanted)
{
    ControllerContext& context = thread_.context;
    TopicDeletionManager(thread_).halt_for_reassignment(partition.topic);
    if (ReplicaAssignment const before = context.assignment(partition); before != wanted) {
        write_assignment(partition, wanted);
        // Stop the extra replicas of a cancelled or replaced reassignment.
        stop_replicas(partition, without(before.replicas, wanted.replicas));
        if (wanted.being_reassigned())
            thread_.observe(
                ReassignmentStarted{partition, wanted.replicas, wanted.adding, wanted.removing});
        else if (before.being_reassigned())
            thread_.observe(ReassignmentCompleted{partition, wanted.replicas,
                                                  context.leadership(partition)->isr, true});
    }
    if (is_complete(partition, wanted))
        return complete(partition, wanted);
    raise_leader_epoch(partition, wanted);
    for (BrokerId const broker : wanted.adding)
        ReplicaStateMachine(thread_).change({{partition, broker}}, ReplicaState::created);
}

void PartitionReassignment::write_assignment(TopicPartition partition,
                                             ReplicaAssignment const& wanted)
{
    thread_.context.set_assignment(partition, wanted);
    ControllerZkClient(thread_).set_topic_assignment(partition.topic);
}

bool PartitionReassignment::is_complete(TopicPartition partition, ReplicaAssignment const& wanted)
{
    if (!wanted.being_reassigned())
        return true;
    auto const state = ControllerZkClient(thread_).partition_states({partition}).front();
    return state && without(wanted.target(), state->is.isr).empty();
}

void PartitionReassignment::complete(TopicPartition partition, ReplicaAssignment const& wanted)
{
    ControllerContext& context = thread_.context;
    ReplicaAssignment const target{wanted.target()};
    ReplicaStateMachine(thread_).change(replicas(partition, wanted.adding), ReplicaState::online);
    context.set_assignment(partition, target);
    move_leader_if_required(partition, target);
    if (wanted.being_reassigned())
        thread_.observe(ReassignmentCompleted{partition, target.replicas,
                                              context.leadership(partition)->isr, false});
    stop_replicas(partition, wanted.removing);
    // Written last, so that a controller that takes over earlier repeats all of these steps.
    write_assignment(partition, target);
    send_update_metadata(thread_, context.live_or_shutting_down(), {partition});
    TopicDeletionManager(thread_).resume({partition.topic});
}

void PartitionReassignment::raise_leader_epoch(TopicPartition partition,
                                               ReplicaAssignment const& told)
{
    ControllerZkClient zk(thread_);
    PartitionRegistration const before = *thread_.context.leadership(partition);
    for (;;) {
        auto const state = zk.partition_states({partition}).front();
        // A state from a later epoch means that this controller has been deposed.
        if (!state || state->controller_epoch > thread_.context.epoch)
            return;
        LeaderAndIsr next = state->is.with(state->is.leader, state->is.isr);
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
    if (!thread_.is.switches.raised_epoch_remembered)
        batch.tell_everybody(partition, before);
    batch.add_leader_and_isr(origin_of(told), partition);
    batch.add_leader_and_isr(told.adding, partition, true);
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
    std::vector<ControllerContext::Replica> those;
    for (BrokerId const broker : brokers)
        those.push_back({partition, broker});
    return those;
}

}  // namespace odradek::kafka
