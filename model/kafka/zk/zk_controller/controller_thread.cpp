#include "model/kafka/zk/zk_controller/controller_thread.h"

#include <algorithm>

#include "model/base/observations/controller.h"

namespace odradek::kafka {

void ControllerThread::put_leadership(TopicPartition partition, LeaderAndIsr const& state)
{
    PartitionRegistration const* const registration = context.leadership(partition);
    PartitionEpoch const previous_epoch =
        registration != nullptr ? registration->partition_epoch : PartitionEpoch{-1};
    BrokerId const previous_leader = registration != nullptr ? registration->leader : no_broker;
    bool const was_in_isr = registration == nullptr || registration->in_isr(state.leader);
    context.set_leadership(partition, state);
    if (state.partition_epoch <= previous_epoch || !zk.is_new())
        return;
    PartitionRegistration const& current = *context.leadership(partition);
    PartitionChanged change;
    change.partition = partition;
    change.leader = current.leader;
    change.leader_epoch = current.leader_epoch;
    change.partition_epoch = current.partition_epoch;
    change.replicas = current.replicas;
    // At the end of a reassignment, removed replicas briefly remain in the ISR. They are omitted,
    // because the leader no longer waits for them and the controller would not elect them.
    for (BrokerId const member : current.isr)
        if (current.has_replica(member))
            change.isr.push_back(member);
    // The initial leader of a partition does not count as a leader change.
    change.leader_changed =
        current.leader != previous_leader && current.partition_epoch > PartitionEpoch{0};
    change.unclean = change.leader_changed && current.has_leader() && !was_in_isr;
    change.adding = current.adding;
    change.removing = current.removing;
    change.min_isr = std::min(identity.config.min_insync_replicas,
                              static_cast<std::int32_t>(current.replicas.size()));
    observe(std::move(change));
}

void ControllerThread::put_broker(BrokerRegistration broker)
{
    observe(BrokerRegistered{broker.id, broker.epoch, broker.incarnation, false});
    context.add_broker(std::move(broker));
}

void ControllerThread::remove_broker(BrokerId broker)
{
    if (context.image().broker(broker) != nullptr)
        observe_broker_lost(broker);
    context.remove_broker(broker);
}

// KRaft fences a lost broker. Report the same here, for observers that wait for the fencing.
void ControllerThread::observe_broker_lost(BrokerId broker)
{
    observe(BrokerFenced{broker});
    observe(BrokerUnregistered{broker});
}

words::Partition ControllerThread::trace_name(TopicPartition partition) const
{
    return {context.image().topic(partition.topic)->name(), partition.partition};
}

}  // namespace odradek::kafka
