// One broker: composes its roles and routes each input to one of them. It decides nothing itself
// but the order of start and shutdown. How it becomes a member of its cluster, and where its
// metadata comes from, is for its process to know (model/kafka/server/). Source:
// kafka.server.BrokerServer, KafkaApis, BrokerMetadataPublisher.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/config/server_config.h"
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/messages/zk/leader_and_isr.h"
#include "model/base/messages/zk/stop_replica.h"
#include "model/base/messages/zk/update_metadata.h"
#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/kafka/broker/add_partitions_manager.h"
#include "model/kafka/broker/auto_topics.h"
#include "model/kafka/broker/blocked_handlers.h"
#include "model/kafka/broker/broker_service.h"
#include "model/kafka/broker/client_quota_manager.h"
#include "model/kafka/broker/directory_assignments.h"
#include "model/kafka/broker/producer_ids.h"
#include "model/kafka/group/group_coordinator.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/replica/replica_manager.h"
#include "model/kafka/transaction/transaction_coordinator.h"
#include "sim/containers/cloned.h"

namespace odradek::kafka {

class Broker {
public:
    struct Config {
        BrokerId id;
        std::string cluster;  // cluster.id
        std::string rack;
        KafkaVersion version;
        ConfigMap server;  // server.properties: the defaults of topics.
        sim::Ref<BrokerConfig> broker;
        ProtocolSwitches switches;
        bool zookeeper{false};  // A controller tells it what it hosts; it reads no metadata log.
        sim::Ref<ClientDirectory> clients{};  // Where they may have quotas.
        bool combined{false};                 // Its process also runs a KRaft controller.
        std::vector<sim::Cloned<BrokerService>> services{};  // In their initial state.
        bool prefetches_producer_ids{false};  // Unlike Kafka, which waits for the first producer.
    };

    explicit Broker(Config config);

    // -- What its process has heard of the metadata ---------------------------------------------
    // More is known for certain: the image of it, and what is new since the last call.
    void on_metadata(Env const& env, MetadataImage const& image, MetadataDelta const& delta,
                     Out& out);
    // Fetches a block of producer IDs. Call it while the broker accepts clients.
    void prefetch_producer_ids(Env const& env, Out& out);
    // Who is the controller; nobody when unknown.
    void set_controller(Env const& env, std::optional<NodeId> controller, Out& out);

    // -- What the controller of a cluster with ZooKeeper tells it, instead (broker_control.cpp)
    // ----- Topics of which a log would be made: their configurations are to be known first.
    std::vector<std::string> topics_to_configure(LeaderAndIsrRequest const& message) const;
    // `unread`: topics whose configuration could not be read; nothing is made of them.
    LeaderAndIsrResponse become_leader_or_follower(Env const& env,
                                                   LeaderAndIsrRequest const& message,
                                                   std::vector<std::string> const& unread,
                                                   Out& out);
    StopReplicaResponse stop_replicas(Env const& env, StopReplicaRequest const& message, Out& out);
    UpdateMetadataResponse update_metadata(Env const& env, UpdateMetadataRequest const& message,
                                           Out& out);
    // The dynamic configuration of a resource ("topic orders", "broker 1") is this now.
    void configure(Env const& env, std::string const& resource, ConfigMap configs, Out& out);
    // Topics that clients or the broker itself need, and nobody has made yet.
    std::vector<CreateTopicsRequest> take_wanted_topics() { return auto_topics_.take_handed(); }
    // The controller as its metadata cache has it; -1: not known.
    BrokerId controller() const { return controller_; }
    // On the way from ZooKeeper (KIP-866) that may be a KRaft controller: its process says where
    // it is, and with which epoch the broker is registered there.
    bool has_kraft_controller() const { return has_kraft_controller_; }
    void set_kraft_epoch(BrokerEpoch epoch);

    // -- Life; its process knows how it stands in the cluster --------------------------------
    // Takes its log directories. False: it cannot do without those that cannot be read, and halts.
    // `metadata_directory`: which of them has the metadata log of its process, if there is one.
    bool start(Env const& env, std::optional<DirectoryId> metadata_directory, Out& out);
    // This life is registered.
    void set_epoch(BrokerEpoch epoch);
    // Its metadata is as new as the cluster's: it reads its logs, then it serves.
    void recover(Env const& env, Out& out);
    // The same without a registration. Until recover(), its port stays closed.
    void recover_unregistered(Env const& env, Out& out);
    bool is_starting() const { return life_ == Life::starting; }
    bool serves() const { return life_ == Life::serving; }
    // In ZooKeeper mode a broker registers after it has loaded its logs, and may have to wait until
    // its previous session has expired.
    bool accepts_clients() const
    {
        return serves() && (!config_.zookeeper || epoch_ != no_broker_epoch);
    }
    // False: nobody has to be asked before it stops.
    bool begin_controlled_shutdown();
    // Flushes and closes everything.
    void stop(Env const& env, Out& out);
    bool stopping() const { return life_ >= Life::stopping; }
    // All logs are closed: its process may end.
    bool stopped() const { return life_ == Life::stopped; }
    // Log directories that have failed since it was last asked; the controller is to know.
    struct FailedDirectory {
        DirectoryId id;
        std::uint32_t place{0};  // In log.dirs.
    };
    std::vector<FailedDirectory> take_failed_directories() { return std::exchange(failed_, {}); }

    // -- Inputs (sim/engine/node.h)
    // ----------------------------------------------------------------------
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_request(Env const& env, RequestId request, Message const& message, Out& out);
    // Names the sender of the next request for quotas, if it is an external client.
    void identify_client(RequestId request, std::string const& user, std::string const& client_id);
    // Limits the size of the fetch that is being handled to its client's quota window.
    std::int32_t max_fetch_bytes(RequestId request, std::int32_t requested)
    {
        return quotas_.max_fetch_bytes(request, requested);
    }
    void on_parked(Env const& env, Peer peer, std::int32_t correlation, Out& out);
    void on_unparked(Env const& env, RequestId request, sim::ParkedRound const& round, Out& out);
    void on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out);
    void before_pause(Env const& env, Out& out) { replicas_.before_pause(env, out); }
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_read(Env const& env, sim::FileId file, Out& out);
    // Call go_on next.
    void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);
    // With what waits for the disk: to serve, or to end.
    void go_on(Env const& env, Out& out);
    // At the end of each call: clients beyond a quota are made to wait.
    void throttle(Env const& env, Out& out)
    {
        if (quotas_.enabled())
            quotas_.on_answers(env, out);
    }

    // -- For judges, reports and tests ------------------------------------------------------------
    BrokerId id() const { return config_.id; }
    Config const& config() const { return config_; }
    ConfigMap const& told() const { return server_; }  // Dynamic configurations included.
    BrokerEpoch epoch() const { return epoch_; }       // -1 until registered.
    MetadataImage const& image() const { return image_; }
    ReplicaManager const& replicas() const { return replicas_; }
    TransactionCoordinator const& transactions() const { return transactions_; }
    GroupCoordinator const& groups() const { return groups_; }

    // -- Optional services (broker_services.cpp); null if the broker has none of that owner
    BrokerService const* service(Owner owner) const;
    BrokerService* service(Owner owner);
    DirectoryAssignments& directory_assignments() { return assignments_; }
    class CoordinatorRoom;

private:
    struct Answers;            // broker_requests.cpp
    struct MetadataPublisher;  // broker_metadata.cpp

    void resume_blocked_requests(Env const& env, Out& out);
    void answer_within_quota(Message const& message, Answers const& answers);

    // -- broker_control.cpp
    Error refuses(ControllerHeader const& from) const;
    Error refuses(LeaderAndIsrPartition const& told, bool is_kraft) const;
    void obey(ControllerHeader const& from);
    std::vector<TopicPartition> not_named_in(LeaderAndIsrRequest const& message) const;
    void open_logs(Env const& env, Out& out);
    void change_coordinators(Env const& env, std::vector<PartitionState> const& states, Out& out);

    // The first metadata image has been applied, with or without a registration.
    bool has_roles() const { return life_ == Life::unregistered || serves(); }
    bool may_lead() const;
    void configure_quotas(Env const& env, Out& out);
    void apply_broker_config(Env const& env, Out& out);
    void apply_startup_throttles(Env const& env, Out& out);
    void maybe_publish_first(Env const& env, Out& out);
    void begin_serving(Env const& env, Out& out);
    void exit_when_closed(Env const& env, Out& out);
    // Without a directory, or without the one of the metadata log, the process halts.
    void look_at_directories(Out& out);
    void send_assignments(Env const& env, Out& out);
    void send_assignments_of_change(Env const& env, Out& out);
    // -- Coordinators of every kind (broker_coordinators.cpp)
    std::vector<Coordinator*> coordinators();
    void find_coordinator(Env const& env, RequestId request, FindCoordinatorRequest const& message,
                          Out& out);
    void ask(Coordinator& coordinator, Env const& env, RequestId request, Message const& message,
             Out& out);
    // Partitions of internal topics may be led by somebody else than before; at first, all.
    void publish_coordinators(Env const& env, std::vector<TopicPartition> const& changed, Out& out);
    void publish_coordinators(Env const& env, Out& out);
    void forget_topics(Env const& env, std::vector<std::string> const& deleted, Out& out);
    void on_coordinator_timer(Env const& env, Timer which, Out& out);
    void on_coordinator_appended(Env const& env, AppendResult const& result, Out& out);
    // -- broker_services.cpp
    ServiceContext service_context(Env const& env, Out& out);
    void start_services(Env const& env, Out& out);
    bool offer_to_services(Env const& env, RequestId request, Message const& message, Out& out);
    void settle_services(Env const& env, Out& out);
    // -- Transactions (broker_transactions.cpp)
    void on_init_producer_id(Env const& env, RequestId request,
                             InitProducerIdRequest const& message, Out& out);
    // Carries to and fro what the replica manager, the coordinator and its askers want of one
    // another, until nobody wants anything.
    void settle(Env const& env, Out& out);
    void settle_roles(Env const& env, Out& out);
    void on_transaction_channel(Env const& env, ChannelEvent const& event, Out& out);
    // -- Groups (broker_groups.cpp)
    void verify_offset_commit(Env const& env, RequestId request,
                              TxnOffsetCommitRequest const& commit, Out& out);
    void on_offset_commit_verified(Env const& env, Vouched const& vouched, Out& out);
    void on_marker_written(Env const& env, MarkerWritten const& marker, Out& out);
    void decide_offsets(Env const& env, MarkerWritten const& marker, Out& out);
    void on_offsets_decided(Env const& env, Out& out);

    Config config_;
    BrokerEpoch epoch_{no_broker_epoch};
    MetadataImage image_;
    ReplicaManager replicas_;
    ProducerIds producer_ids_;
    DirectoryAssignments assignments_;
    TransactionCoordinator transactions_;
    AddPartitionsManager add_partitions_;
    GroupCoordinator groups_;
    AutoTopics auto_topics_;
    ClientQuotaManager quotas_;
    BlockedHandlers handlers_;
    std::vector<sim::Cloned<BrokerService>> services_;
    // Commits of offsets in transactions whose coordinators are asked.
    struct OffsetCommitAsked {
        RequestId request;
        TxnOffsetCommitRequest commit;
    };
    std::map<std::uint64_t, OffsetCommitAsked> offset_commits_;
    std::uint64_t last_offset_commit_{0};
    std::vector<MarkerWritten> late_markers_;  // See on_marker_written.
    std::vector<FailedDirectory> failed_;
    BrokerId controller_{no_broker};    // With ZooKeeper: who has told the metadata,
    Epoch controller_epoch_{no_epoch};  // and the highest epoch of any who has said something.
    std::map<TopicPartition, Epoch> without_log_;  // Taken over all the same: before KAFKA-9769.
    BrokerEpoch kraft_epoch_{no_broker_epoch};
    bool has_kraft_controller_{false};
    bool is_in_request_{false};
    ConfigMap server_;  // config_.server with the dynamic configuration over it.
    // Topics configured in ZooKeeper at startup, until the controller sends their ids.
    std::vector<std::string> startup_topics_;
    // In this order.
    enum class Life : std::uint8_t {
        starting,
        recovering,    // Reads its logs.
        unregistered,  // Has the roles of its previous session, behind a closed port.
        serving,
        stopping,  // Waits for its last flushes.
        stopped,
    };
    Life life_{Life::starting};
    bool may_serve_{false};
};

}  // namespace odradek::kafka
