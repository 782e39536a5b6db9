#include "model/kafka/zk/zk_controller/topic_deletion_manager.h"

#include <algorithm>
#include <string>
#include <utility>

#include "model/base/observations/controller.h"
#include "model/base/words/zk_controller.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"
#include "model/kafka/zk/zk_controller/replica_state_machine.h"

namespace odradek::kafka {

namespace {

using PartitionState = ControllerContext::PartitionState;
using DeletionState = ControllerContext::ReplicaState;
using Step = words::TopicDeletion::Step;
using zookeeper::OpCode;
using zookeeper::Operation;

void trace_topic_deletion(ControllerThread& thread, TopicId topic, Step step)
{
    thread.note(words::TopicDeletion{thread.context.image().topic(topic)->name(), step});
}

}  // namespace

void TopicDeletionManager::load()
{
    ControllerContext& context = thread_.context;
    for (std::string const& name :
         ControllerZkClient(thread_).children(DeleteTopicZNode::parent())) {
        auto const topic = context.image().topic(name);
        if (!topic)
            continue;
        context.topics_to_delete.insert(topic->id());
        std::vector<Replica> const replicas = context.replicas_of(topic->id());
        bool const all_online = std::all_of(replicas.begin(), replicas.end(), [&](Replica replica) {
            return context.is_online(replica.broker, replica.partition);
        });
        if (!all_online)
            halt(topic->id());
    }
    context.image().reassigning().for_each(
        [&](TopicPartition partition) { halt(partition.topic); });
}

void TopicDeletionManager::on_topic_deletion()
{
    ControllerContext& context = thread_.context;
    ControllerZkClient zk(thread_);
    std::vector<std::string> unknown;
    std::set<TopicId> topics;
    for (std::string const& name : zk.children(DeleteTopicZNode::parent()))
        if (auto const topic = context.image().topic(name))
            topics.insert(topic->id());
        else
            unknown.push_back(name);
    zk.write_all(unknown.size(), [&](std::size_t i) {
        return Operation{
            .verb = OpCode::remove, .path = DeleteTopicZNode::path(unknown[i]), .version = -1};
    });
    if (topics.empty())
        return;
    context.topics_to_delete.insert(topics.begin(), topics.end());
    context.image().reassigning().for_each([&](TopicPartition partition) {
        if (topics.count(partition.topic) != 0)
            halt_for_reassignment(partition.topic);
    });
    resume();
}

void TopicDeletionManager::halt(TopicId topic)
{
    if (thread_.context.is_to_be_deleted(topic))
        thread_.context.topics_ineligible_for_deletion.insert(topic);
}

void TopicDeletionManager::halt_for_reassignment(TopicId topic)
{
    if (!thread_.context.is_to_be_deleted(topic))
        return;
    halt(topic);
    trace_topic_deletion(thread_, topic, Step::waits_for_reassignment);
}

void TopicDeletionManager::resume(std::set<TopicId> const& topics)
{
    bool any = false;
    for (TopicId const topic : topics)
        if (thread_.context.is_to_be_deleted(topic)) {
            thread_.context.topics_ineligible_for_deletion.erase(topic);
            any = true;
        }
    if (any)
        resume();
}

void TopicDeletionManager::resume()
{
    ControllerContext& context = thread_.context;
    std::vector<Replica> to_retry;
    std::set<TopicId> to_begin;
    for (TopicId const topic : context.topics_to_delete) {
        std::vector<Replica> const replicas = context.replicas_of(topic);
        auto const is_in = [&](DeletionState state) {
            return
                [&context, state](Replica replica) { return context.state_of(replica) == state; };
        };
        if (std::all_of(replicas.begin(), replicas.end(),
                        is_in(DeletionState::deletion_successful)))
            return thread_.schedule_next(controller_event::CompleteDeleteTopic{topic});
        if (std::any_of(replicas.begin(), replicas.end(), is_in(DeletionState::deletion_started)))
            continue;
        std::vector<Replica> const failed =
            context.replicas_in(topic, DeletionState::deletion_ineligible);
        to_retry.insert(to_retry.end(), failed.begin(), failed.end());
        if (context.topics_ineligible_for_deletion.count(topic) == 0)
            to_begin.insert(topic);
    }
    ReplicaStateMachine(thread_).change(to_retry, DeletionState::offline);
    if (!to_begin.empty())
        begin(to_begin);
}

void TopicDeletionManager::begin(std::set<TopicId> const& topics)
{
    ControllerContext& context = thread_.context;
    std::vector<TopicPartition> all;
    for (TopicId const topic : topics) {
        std::vector<TopicPartition> const partitions = context.partitions_of(topic);
        all.insert(all.end(), partitions.begin(), partitions.end());
        if (context.topics_with_deletion_started.count(topic) != 0)
            continue;
        trace_topic_deletion(thread_, topic, Step::begins);
        PartitionStateMachine(thread_).change(partitions, PartitionState::offline);
        PartitionStateMachine(thread_).change(partitions, PartitionState::non_existent);
        context.topics_with_deletion_started.insert(topic);
    }
    // Tell all brokers that these partitions no longer have a leader.
    send_update_metadata(thread_, context.live_or_shutting_down(), all);
    delete_replicas(topics);
}

void TopicDeletionManager::delete_replicas(std::set<TopicId> const& topics)
{
    ControllerContext& context = thread_.context;
    std::vector<Replica> dead;
    std::vector<Replica> alive;
    std::set<TopicId> halted;
    for (TopicId const topic : topics)
        for (Replica const replica : context.replicas_of(topic))
            if (!context.is_online(replica.broker, replica.partition)) {
                dead.push_back(replica);
                halted.insert(topic);
            } else if (context.state_of(replica) != DeletionState::deletion_successful) {
                alive.push_back(replica);
            }
    ReplicaStateMachine replicas(thread_);
    replicas.change(dead, DeletionState::deletion_ineligible);
    replicas.change(alive, DeletionState::offline);
    replicas.change(alive, DeletionState::deletion_started);
    for (TopicId const topic : halted) {
        halt(topic);
        trace_topic_deletion(thread_, topic, Step::waits_for_replica);
    }
}

void TopicDeletionManager::fail(std::vector<Replica> const& replicas)
{
    std::vector<Replica> failed;
    std::set<TopicId> topics;
    for (Replica const replica : replicas)
        if (thread_.context.is_to_be_deleted(replica.partition.topic)) {
            failed.push_back(replica);
            topics.insert(replica.partition.topic);
        }
    if (failed.empty())
        return;
    ReplicaStateMachine(thread_).change(failed, DeletionState::deletion_ineligible);
    for (TopicId const topic : topics) {
        halt(topic);
        trace_topic_deletion(thread_, topic, Step::waits_for_replica);
    }
    resume();
}

void TopicDeletionManager::on_stop_replica_response(
    controller_event::TopicDeletionStopReplicaResponseReceived const& event)
{
    std::vector<Replica> failed;
    std::vector<Replica> deleted;
    for (LeaderAndIsrPartitionError const& result : event.partitions) {
        if (thread_.context.topics_with_deletion_started.count(result.partition.topic) == 0)
            continue;
        bool const is_deleted = event.error == Error::none && result.error == Error::none;
        (is_deleted ? deleted : failed).push_back({result.partition, event.broker});
    }
    fail(failed);
    if (deleted.empty())
        return;
    ReplicaStateMachine(thread_).change(deleted, DeletionState::deletion_successful);
    resume();
}

void TopicDeletionManager::complete_delete(TopicId topic)
{
    std::string const name = thread_.context.image().topic(topic)->name();
    ControllerZkClient zk(thread_);
    zk.delete_recursive(TopicZNode::path(name));
    zk.write(
        {.verb = OpCode::remove, .path = ConfigEntityZNode::path("topics", name), .version = -1});
    zk.write({.verb = OpCode::remove, .path = DeleteTopicZNode::path(name), .version = -1});
    trace_topic_deletion(thread_, topic, Step::done);
    thread_.context.remove_topic(topic);
    thread_.observe(TopicDeleted{topic, name});
    resume();
}

}  // namespace odradek::kafka
