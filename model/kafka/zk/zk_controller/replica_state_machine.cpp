#include "model/kafka/zk/zk_controller/replica_state_machine.h"

#include <algorithm>
#include <map>
#include <utility>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/words/partition.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"

namespace odradek::kafka {

namespace {

using ControllerReplicaState = ControllerContext::ReplicaState;

// ReplicaState.validPreviousStates
bool is_valid_replica_transition(ControllerReplicaState from, ControllerReplicaState to)
{
    switch (to) {
    case ControllerReplicaState::created:
        return from == ControllerReplicaState::non_existent;
    case ControllerReplicaState::online:
    case ControllerReplicaState::offline:
        return from == ControllerReplicaState::created || from == ControllerReplicaState::online ||
               from == ControllerReplicaState::offline ||
               from == ControllerReplicaState::deletion_ineligible;
    case ControllerReplicaState::deletion_started:
        return from == ControllerReplicaState::offline;
    case ControllerReplicaState::deletion_successful:
        return from == ControllerReplicaState::deletion_started;
    case ControllerReplicaState::deletion_ineligible:
        return from == ControllerReplicaState::offline ||
               from == ControllerReplicaState::deletion_started;
    case ControllerReplicaState::non_existent:
        return from == ControllerReplicaState::deletion_successful;
    }
    return false;
}

}  // namespace

void ReplicaStateMachine::start_up()
{
    ControllerContext& context = thread_.context;
    std::vector<Replica> online;
    std::vector<Replica> offline;
    context.image().for_each_partition(
        [&](TopicPartition partition, PartitionRegistration const& registration) {
            for (BrokerId const broker : registration.replicas)
                (context.is_online(broker, partition) ? online : offline)
                    .push_back({partition, broker});
        });
    for (Replica const replica : offline)
        context.set_state(replica, State::deletion_ineligible);
    change(online, State::online);
    change(offline, State::offline);
}

void ReplicaStateMachine::change(std::vector<Replica> const& replicas, State target)
{
    std::map<BrokerId, std::vector<Replica>> by_broker;
    for (Replica const replica : replicas)
        if (is_valid_replica_transition(thread_.context.state_of(replica), target))
            by_broker[replica.broker].push_back(replica);
    if (by_broker.empty())
        return;
    ControllerContext& context = thread_.context;
    ControllerRequestBatch batch(thread_);
    for (auto const& [broker, broker_replicas] : by_broker) {
        if (target == State::offline) {
            go_offline(broker, broker_replicas, batch);
            continue;
        }
        for (Replica const replica : broker_replicas) {
            PartitionRegistration const* const leadership = context.leadership(replica.partition);
            if (target == State::created && leadership != nullptr && leadership->leader == broker)
                continue;
            if (target == State::created && leadership != nullptr)
                batch.add_leader_and_isr({broker}, replica.partition, true);
            if (target == State::online)
                go_online(replica, batch);
            if (target == State::deletion_started)
                batch.add_stop_replica(broker, replica.partition, true);
            context.set_state(replica, target);
        }
    }
    batch.send();
}

void ReplicaStateMachine::go_online(Replica replica, ControllerRequestBatch& batch)
{
    // A newly created replica has already received its LeaderAndIsr.
    if (thread_.context.state_of(replica) != State::created &&
        thread_.context.leadership(replica.partition) != nullptr)
        batch.add_leader_and_isr({replica.broker}, replica.partition);
}

void ReplicaStateMachine::go_offline(BrokerId broker, std::vector<Replica> const& replicas,
                                     ControllerRequestBatch& batch)
{
    ControllerContext& context = thread_.context;
    std::vector<TopicPartition> with_leadership;
    for (Replica const replica : replicas) {
        batch.add_stop_replica(broker, replica.partition, false);
        if (context.leadership(replica.partition) != nullptr) {
            with_leadership.push_back(replica.partition);
            continue;
        }
        batch.add_update_metadata(context.live_or_shutting_down(), {replica.partition});
        context.set_state(replica, State::offline);
    }
    for (TopicPartition const partition : leave_isr(broker, std::move(with_leadership))) {
        if (!context.is_to_be_deleted(partition.topic))
            batch.add_leader_and_isr(without(context.assignment(partition).replicas, {broker}),
                                     partition);
        context.set_state(Replica{partition, broker}, State::offline);
    }
}

std::vector<TopicPartition> ReplicaStateMachine::leave_isr(BrokerId broker,
                                                           std::vector<TopicPartition> partitions)
{
    static std::vector<BrokerId> const no_elr;
    ControllerZkClient zk(thread_);
    std::vector<TopicPartition> done;
    while (!partitions.empty()) {
        auto const states = zk.partition_states(partitions);
        std::vector<std::pair<TopicPartition, LeaderAndIsr>> changed;
        for (std::size_t i = 0; i < partitions.size(); ++i) {
            // A state from a later epoch means that this controller has been deposed.
            if (!states[i] || states[i]->controller_epoch > thread_.context.epoch)
                continue;
            LeaderAndIsr const& current = states[i]->leader_and_isr;
            if (!contains(current.isr, broker)) {
                thread_.put_leadership(partitions[i], current);
                done.push_back(partitions[i]);
                continue;
            }
            changed.emplace_back(partitions[i],
                                 current.with(current.leader == broker ? no_broker : current.leader,
                                              current.isr.size() == 1
                                                  ? current.isr
                                                  : without(current.isr, {broker})));
            if (!thread_.is_tracing())
                continue;
            std::vector<BrokerId> const replicas =
                thread_.context.assignment(partitions[i]).replicas;
            LeaderAndIsr const& after = changed.back().second;
            thread_.note(
                words::InSyncChanged{thread_.trace_name(partitions[i]),
                                     {current.leader, current.leader_epoch, current.partition_epoch,
                                      replicas, current.isr, no_elr},
                                     {after.leader, after.leader_epoch,
                                      after.partition_epoch.next(), replicas, after.isr, no_elr}});
        }
        partitions.clear();
        auto const written = zk.set_partition_states(changed);
        for (std::size_t i = 0; i < changed.size(); ++i) {
            auto& [partition, state] = changed[i];
            if (written[i].code == zookeeper::Code::bad_version) {
                partitions.push_back(partition);
            } else if (written[i].code == zookeeper::Code::ok) {
                state.partition_epoch = PartitionEpoch{written[i].version};
                thread_.put_leadership(partition, state);
                done.push_back(partition);
            }
        }
    }
    return done;
}

}  // namespace odradek::kafka
