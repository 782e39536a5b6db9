#include "model/kafka/zk/zk_controller/broker_changes.h"

#include <algorithm>
#include <string>
#include <utility>

#include "model/base/switches/rules/zk_controller.h"
#include "model/base/words/controller.h"
#include "model/base/words/zk_controller.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"
#include "model/kafka/zk/zk_controller/partition_reassignment.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"
#include "model/kafka/zk/zk_controller/replica_state_machine.h"
#include "model/kafka/zk/zk_controller/topic_deletion_manager.h"

namespace odradek::kafka {

namespace {

using Replica = ControllerContext::Replica;
using ReplicaState = ControllerContext::ReplicaState;
using BrokerSeen = words::BrokerSeen;
using zookeeper::OpCode;
using zookeeper::Operation;

void replicas_became_offline(ControllerThread& thread, std::vector<Replica> const& replicas)
{
    ControllerContext& context = thread.context;
    std::vector<Replica> to_delete;
    std::vector<Replica> to_keep;
    for (Replica const replica : replicas)
        (context.is_to_be_deleted(replica.partition.topic) ? to_delete : to_keep)
            .push_back(replica);
    PartitionStateMachine partitions(thread);
    partitions.change(context.with_offline_leader(), ControllerContext::PartitionState::offline);
    auto const elections = partitions.trigger_online();
    ReplicaStateMachine(thread).change(to_keep, ReplicaState::offline);
    if (!to_delete.empty())
        TopicDeletionManager(thread).fail(to_delete);
    bool const none_elected =
        std::all_of(elections.begin(), elections.end(),
                    [](auto const& election) { return election.error != Error::none; });
    // If no replica or leader has changed, no request has told the other brokers of the failure.
    if (to_keep.empty() && none_elected && thread.identity.switches[rule::every_death_told])
        send_update_metadata(thread, context.live_or_shutting_down(), {});
}

void on_brokers_started(ControllerThread& thread, std::vector<BrokerId> const& brokers)
{
    ControllerContext& context = thread.context;
    std::vector<BrokerId> others = context.live_or_shutting_down();
    std::erase_if(others, [&](BrokerId id) {
        return std::find(brokers.begin(), brokers.end(), id) != brokers.end();
    });
    send_update_metadata(thread, others, {});
    send_update_metadata(thread, brokers, context.with_leadership());
    std::vector<Replica> replicas;
    std::set<TopicId> to_delete;
    for (BrokerId const broker : brokers)
        for (Replica const replica : context.replicas_on(broker)) {
            replicas.push_back(replica);
            if (context.is_to_be_deleted(replica.partition.topic))
                to_delete.insert(replica.partition.topic);
        }
    ReplicaStateMachine(thread).change(replicas, ReplicaState::online);
    PartitionStateMachine(thread).trigger_online();
    PartitionReassignment(thread).resume(brokers);
    if (!to_delete.empty())
        TopicDeletionManager(thread).resume(to_delete);
}

void on_brokers_failed(ControllerThread& thread, std::vector<BrokerId> const& brokers)
{
    std::vector<Replica> replicas;
    for (BrokerId const broker : brokers)
        for (Replica const replica : thread.context.replicas_on(broker))
            replicas.push_back(replica);
    replicas_became_offline(thread, replicas);
}

void trace_broker_change(ControllerThread& thread, BrokerId broker, BrokerEpoch epoch,
                         BrokerSeen::As change)
{
    thread.note(
        BrokerSeen{broker, epoch, change, thread.context.image().replicas_of(broker).size()});
}

}  // namespace

std::vector<BrokerRegistration> read_brokers(ControllerThread& thread)
{
    ControllerZkClient zk(thread);
    std::vector<std::string> const ids = zk.children(BrokerIdZNode::parent());
    std::vector<BrokerRegistration> brokers;
    for (zookeeper::ClientResponse const& response : zk.read_all(ids.size(), [&](std::size_t i) {
             return Operation{.verb = OpCode::get_data,
                              .path = BrokerIdZNode::parent() + '/' + ids[i]};
         })) {
        zookeeper::Result const& result = response.results.front();
        if (result.code != zookeeper::Code::ok)
            continue;
        auto const& node = read<BrokerIdZNode>(result.data);
        BrokerRegistration broker;
        broker.id = node.broker;
        broker.epoch = BrokerEpoch{result.stat.czxid};
        broker.incarnation = static_cast<std::uint64_t>(result.stat.czxid);
        broker.node = node.node;
        broker.rack = node.rack;
        broker.fenced = false;
        broker.features = node.features;
        brokers.push_back(std::move(broker));
    }
    std::sort(brokers.begin(), brokers.end(),
              [](BrokerRegistration const& a, BrokerRegistration const& b) { return a.id < b.id; });
    return brokers;
}

void on_broker_change(ControllerThread& thread)
{
    ControllerContext& context = thread.context;
    std::vector<BrokerRegistration> const registered = read_brokers(thread);
    std::vector<BrokerRegistration> added;
    std::vector<BrokerRegistration> bounced;
    std::vector<BrokerId> removed = context.live_or_shutting_down();
    for (BrokerRegistration const& broker : registered) {
        std::erase(removed, broker.id);
        BrokerRegistration const* const registration = context.image().broker(broker.id);
        if (registration == nullptr)
            added.push_back(broker);
        else if (broker.epoch > registration->epoch &&
                 thread.identity.switches[rule::quick_restart_noticed])
            bounced.push_back(broker);
    }
    for (BrokerRegistration const& broker : added)
        thread.add_channel(broker.id, broker.node);
    for (BrokerRegistration const& broker : bounced) {
        thread.remove_channel(broker.id);
        thread.add_channel(broker.id, broker.node);
    }
    for (BrokerId const broker : removed)
        thread.remove_channel(broker);
    auto const add = [&](std::vector<BrokerRegistration> const& brokers) {
        std::vector<BrokerId> ids;
        for (BrokerRegistration const& broker : brokers) {
            thread.put_broker(broker);
            ids.push_back(broker.id);
        }
        on_brokers_started(thread, ids);
    };
    auto const remove = [&](std::vector<BrokerId> const& brokers) {
        for (BrokerId const broker : brokers)
            thread.remove_broker(broker);
        on_brokers_failed(thread, brokers);
    };
    for (BrokerRegistration const& broker : added)
        trace_broker_change(thread, broker.id, broker.epoch, BrokerSeen::As::came);
    if (!added.empty())
        add(added);
    if (!bounced.empty()) {
        std::vector<BrokerId> ids;
        for (BrokerRegistration const& broker : bounced) {
            trace_broker_change(thread, broker.id, broker.epoch, BrokerSeen::As::bounced);
            ids.push_back(broker.id);
        }
        remove(ids);
        add(bounced);
    }
    for (BrokerId const broker : removed)
        trace_broker_change(thread, broker, no_broker_epoch, BrokerSeen::As::went);
    if (!removed.empty())
        remove(removed);
}

// A broker that has lost a directory gets a LeaderAndIsr for all of its partitions. The response
// identifies the offline replicas.
void on_log_dir_event(ControllerThread& thread)
{
    ControllerZkClient zk(thread);
    std::string const parent = LogDirEventZNode::parent();
    std::vector<std::string> const names = zk.children(parent);
    std::set<BrokerId> brokers;
    for (zookeeper::ClientResponse const& response : zk.read_all(names.size(), [&](std::size_t i) {
             return Operation{.verb = OpCode::get_data, .path = parent + '/' + names[i]};
         }))
        if (response.results.front().code == zookeeper::Code::ok)
            brokers.insert(read<LogDirEventZNode>(response.results.front().data).broker);
    std::vector<Replica> replicas;
    for (BrokerId const broker : brokers)
        for (Replica const replica : thread.context.replicas_on(broker))
            replicas.push_back(replica);
    ReplicaStateMachine(thread).change(replicas, ReplicaState::online);
    zk.write_all(names.size(), [&](std::size_t i) {
        return Operation{.verb = OpCode::remove, .path = parent + '/' + names[i], .version = -1};
    });
}

void on_leader_and_isr_response(ControllerThread& thread,
                                controller_event::LeaderAndIsrResponseReceived const& event)
{
    if (event.response.error != Error::none)
        return;
    PartitionSet const& before = thread.context.on_offline_directories(event.broker);
    PartitionSet offline = before;
    std::vector<Replica> lost;
    for (LeaderAndIsrPartitionError const& result : event.response.partitions) {
        if (result.error == Error::none && !offline.empty())
            offline.erase(result.partition);
        if (result.error != Error::kafka_storage_error)
            continue;
        if (!before.contains(result.partition))
            lost.push_back({result.partition, event.broker});
        offline.insert(result.partition);
    }
    thread.context.set_on_offline_directories(event.broker, std::move(offline));
    if (lost.empty())
        return;
    thread.note(words::ReplicasOffline{event.broker, lost.size()});
    replicas_became_offline(thread, lost);
}

}  // namespace odradek::kafka
