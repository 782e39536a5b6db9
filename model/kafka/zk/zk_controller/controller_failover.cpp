#include "model/kafka/zk/zk_controller/controller_failover.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/controller.h"
#include "model/base/switches/rules/zk_controller.h"
#include "model/base/words/zk_controller.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/broker_changes.h"
#include "model/kafka/zk/zk_controller/controller_election.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"
#include "model/kafka/zk/zk_controller/partition_reassignment.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"
#include "model/kafka/zk/zk_controller/replica_state_machine.h"
#include "model/kafka/zk/zk_controller/topic_changes.h"
#include "model/kafka/zk/zk_controller/topic_deletion_manager.h"

namespace odradek::kafka {

namespace {

using zookeeper::OpCode;
using zookeeper::Operation;

constexpr Duration first_leader_balance_delay{5'000'000'000};

// In ZooKeeper mode, features are finalized only on request. The znode enables such requests.
void set_up_features(ControllerThread& thread)
{
    ControllerZkClient zk(thread);
    Operation const get{.verb = OpCode::get_data, .path = FeatureZNode::path(), .watch = true};
    if (zk.read(get).code != zookeeper::Code::no_node)
        return;
    zk.read({.verb = OpCode::create, .path = FeatureZNode::path(), .data = znode(FeatureZNode{})});
    zk.read(get);
}

// The notifications are redundant, because the failover reads the current state.
void delete_notifications(ControllerThread& thread, std::string const& parent)
{
    ControllerZkClient zk(thread);
    std::vector<std::string> const names = zk.children(parent);
    zk.write_all(names.size(), [&](std::size_t i) {
        return Operation{.verb = OpCode::remove, .path = parent + '/' + names[i], .version = -1};
    });
}

void load_cluster(ControllerThread& thread)
{
    ControllerContext& context = thread.context;
    ControllerZkClient zk(thread);
    for (BrokerRegistration& broker : read_brokers(thread))
        context.add_broker(std::move(broker));
    load_topics(thread, zk.children(TopicZNode::parent()));
    // Report, in order, the states that the previous controller wrote but did not report.
    std::vector<TopicPartition> partitions;
    context.image().for_each_partition([&](TopicPartition partition, PartitionRegistration const&) {
        partitions.push_back(partition);
    });
    auto const states = zk.partition_states(partitions);
    for (std::size_t i = 0; i < partitions.size(); ++i)
        if (states[i])
            thread.put_leadership(partitions[i], states[i]->leader_and_isr);
    for (BrokerRegistration const& broker : context.image().brokers())
        thread.add_channel(broker.id, broker.node);
    thread.note(words::ControllerLoaded{context.image().brokers().size(),
                                        context.image().topics().size(), partitions.size()});
}

// Emits observations for live and missing brokers. Brokers that failed together with the previous
// controller have not been reported yet.
void observe_broker_liveness(ControllerThread& thread)
{
    MetadataImage const& image = thread.context.image();
    for (BrokerRegistration const& broker : image.brokers())
        thread.observe(BrokerRegistered{broker.id, broker.epoch, broker.incarnation, false});
    std::set<BrokerId> missing;
    image.for_each_partition([&](TopicPartition, PartitionRegistration const& registration) {
        for (BrokerId const replica : registration.replicas)
            if (image.broker(replica) == nullptr)
                missing.insert(replica);
    });
    for (BrokerId const broker : missing)
        thread.observe_broker_lost(broker);
}

}  // namespace

void fail_over(ControllerThread& thread, int step)
{
    ControllerContext& context = thread.context;
    switch (step) {
    case 0:
        set_up_features(thread);
        delete_notifications(thread, LogDirEventZNode::parent());
        delete_notifications(thread, IsrChangeZNode::parent());
        break;
    case 1:
        load_cluster(thread);
        break;
    case 2:
        // Brokers need UpdateMetadata before LeaderAndIsr names their leaders (KAFKA-4443).
        observe_broker_liveness(thread);
        TopicDeletionManager(thread).load();
        if (thread.identity.switches[rule::brokers_told_before_leaders])
            send_update_metadata(thread, context.live_or_shutting_down(), {});
        ReplicaStateMachine(thread).start_up();
        break;
    case 3:
        PartitionStateMachine(thread).start_up();
        thread.note(words::ControllerReady{context.epoch});
        break;
    case 4:
        PartitionReassignment(thread).resume();
        break;
    default:
        TopicDeletionManager(thread).resume();
        if (thread.identity.config.auto_leader_rebalance_enable)
            thread.arm(leader_balance_timer, first_leader_balance_delay);
        return;
    }
    thread.schedule_next(controller_event::Failover{step + 1});
}

}  // namespace odradek::kafka
