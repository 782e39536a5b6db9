// The controller of ZooKeeper mode. Every broker has one, and the owner of /controller is active.
// It queues watch notifications and requests as events, and processes them one at a time. It writes
// its decisions to ZooKeeper, fenced by /controller_epoch, and sends them to the brokers in
// LeaderAndIsr, UpdateMetadata and StopReplica.
//
// Sources: KafkaController, ControllerEventManager; KAFKA-6082, KIP-380, KIP-497.
//
// Unlike Kafka: it processes partitions in ascending order, not in hash map order. It ignores
// /admin/reassign_partitions and /admin/preferred_replica_election, which tools older than 2.4
// write, and changes to /brokers/ids/N after registration, because listeners never change.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string_view>

#include "model/base/config/server_config.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/base/versions/version.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/zk/zk_controller/controller_channel_manager.h"
#include "model/kafka/zk/zk_controller/controller_context.h"
#include "model/kafka/zk/zk_controller/controller_event.h"
#include "model/kafka/zk/zk_controller/controller_thread.h"
#include "model/kafka/zk/zookeeper/client.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

class KafkaController {
public:
    KafkaController(BrokerId id, ControllerConfig config, KafkaVersion version,
                    ProtocolSwitches switches = {});

    // Joins the controller election. Call after the broker has registered in the current session.
    void start(Env const& env, BrokerEpoch epoch, zookeeper::Client& client, Out& out);
    // Receives all events of the ZooKeeper client, in order. After `expired`, the controller is
    // idle until the next start().
    void on_zookeeper(Env const& env, zookeeper::Client::Event const& notification,
                      zookeeper::Client& client, Out& out);
    // AlterPartition, AllocateProducerIds, ElectLeaders, AlterPartitionReassignments,
    // ListPartitionReassignments, UpdateFeatures, ControlledShutdown.
    void on_request(Env const& env, RequestId request, Message const& message,
                    zookeeper::Client& client, Out& out);
    void on_channel(Env const& env, ChannelEvent const& channel_event, zookeeper::Client& client,
                    Out& out);  // Channel::control
    void on_timer(Env const& env, Timer timer, zookeeper::Client& client, Out& out);
    // Unclean leader election has been enabled for `topic`, or as the default if `topic` is empty.
    void on_unclean_election_enabled(Env const& env, std::string_view topic,
                                     zookeeper::Client& client, Out& out);
    // The broker's current unclean.leader.election.enable. Turning it on starts elections
    // (DynamicLogConfig.reconfigure).
    void set_unclean_default(Env const& env, bool enabled, zookeeper::Client& client, Out& out);
    // Resigns before the broker closes its session.
    void shut_down(Env const& env, zookeeper::Client& client, Out& out);

    BrokerId id() const { return identity_.id; }
    ControllerConfig const& config() const { return identity_.config; }
    KafkaVersion version() const { return identity_.version; }
    bool is_active() const { return context_.controller == identity_.id; }
    // Whether this controller is active and has completed its failover.
    bool has_taken_over() const;
    Epoch epoch() const { return context_.epoch; }                      // 0 if it is not active.
    BrokerId active_controller() const { return context_.controller; }  // -1: none, or not known.
    // Empty unless this controller is active.
    ControllerContext const& context() const { return context_; }
    MetadataImage const& image() const { return context_.image(); }

private:
    void enqueue(Env const& env, ControllerEvent event, zookeeper::Client& client, Out& out);
    // Processes events until the queue is empty or an event waits for ZooKeeper.
    void process_queue(Env const& env, zookeeper::Client& client, Out& out);
    std::optional<ControllerEvent> event_of(zookeeper::WatcherEvent const& watch) const;
    // Clears the event queue and the controller's state.
    void deactivate(bool session_expired, Out& out);

    ControllerIdentity identity_;
    // Copied to identity_ between events only: an event is replayed after each ZooKeeper response,
    // and must make the same decisions each time.
    bool unclean_default_{identity_.config.unclean_leader_election_enable};
    ControllerContext context_;
    ControllerChannelManager channels_;
    std::deque<ControllerEvent> queue_;  // The first event is in progress.
    zookeeper::ResumableTask task_;
    bool has_replied_{false};  // Whether the current request has its response.
    bool has_session_{false};
    bool had_session_{false};
};

}  // namespace odradek::kafka
