// A Kafka server in ZooKeeper mode: a broker and a controller, which is active in one server of the
// cluster. This class gives them one ZooKeeper session, registers the broker, and routes inputs.
// Source: KafkaServer, KafkaApis.
//
//   connecting  -> recovering   the cluster's configurations have been read
//   recovering  -> registering  the logs are open
//   registering -> running      /brokers/ids/N is created; requests are now served
//   running     -> closing      the controlled shutdown has ended, and the logs are closed
//   closing     -> stopped      the session is closed
//
// If the session expires, the server keeps serving and registers again.
//
// Unlike Kafka, which exits after zookeeper.connection.timeout.ms, a starting server waits
// indefinitely for ZooKeeper.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/server/controlled_shutdown.h"
#include "model/kafka/server/kraft_registration.h"
#include "model/kafka/server/zk_admin_manager.h"
#include "model/kafka/server/zk_config_manager.h"
#include "model/kafka/server/zk_registration.h"
#include "model/kafka/zk/zk_controller/kafka_controller.h"
#include "model/kafka/zk/zookeeper/client.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

class KafkaServer {
public:
    // `kraft` is set with zookeeper.metadata.migration.enable.
    KafkaServer(zookeeper::Client::Config zookeeper, KafkaController controller,
                Broker::Config broker, std::optional<KRaftRegistration> kraft = std::nullopt);

    // -- Inputs (sim/engine/node.h) ---------------------------------------------------------------
    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_request(Env const& env, RequestId request, Message const& message, Out& out);
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_read(Env const& env, sim::FileId file, Out& out);
    void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);
    void on_shutdown(Env const& env, Out& out);

    // -- For checkers, reports and tests ----------------------------------------------------------
    std::optional<NodeId> kraft_controller() const { return kraft_controller_; }
    bool recovers_logs() const { return phase_ == Phase::recovering; }
    std::tuple<Broker const*, KafkaController const*, zookeeper::Client const*> parts() const
    {
        return {&broker_, &controller_, &client_};
    }
    // The broker's metadata cache.
    MetadataImage const& image() const { return broker_.image(); }
    // The reason for which a starting Kafka broker would have exited, while this one retries.
    std::string_view startup_failure() const { return startup_failure_; }

private:
    enum class Phase : std::uint8_t {
        connecting,
        recovering,
        registering,
        running,
        closing,
        stopped
    };
    struct RequestDispatcher;
    // A control request. They are handled one at a time (ReplicaManager.replicaStateChangeLock).
    struct Control {
        RequestId request;
        Message message;
        std::vector<std::string> topics{};  // The topics whose configuration it needs.
    };

    // Processes the work that the components have queued during an input.
    void settle(Env const& env, Out& out);
    void on_zookeeper(Env const& env, zookeeper::Client::Event const& event, Out& out);
    ZkAdminManager::Context admin(Env const& env, Out& out)
    {
        return {env, broker_.image(), client_, out};
    }
    // -- kafka_server_control.cpp
    void enqueue_control(Env const& env, RequestId request, Message const& message, Out& out);
    void process_control_queue(Env const& env, Out& out);
    void handle_control(Env const& env, Control const& control, zookeeper::ResumableTask& task,
                        Out& out);
    // -- kafka_server_life.cpp
    void start_up(Env const& env, Out& out);
    void check_startup(Env const& env);
    void read_cluster(Env const& env, zookeeper::ResumableTask& task, Out& out);
    void register_broker(Env const& env, Out& out);
    void on_registered(Env const& env, BrokerEpoch epoch, Out& out);
    void apply_configs(Env const& env, Out& out);
    void update_unclean_default(Env const& env, Out& out);
    void report_failed_directories(Env const& env, Out& out);
    void attempt_controlled_shutdown(Env const& env, Out& out);
    // -- kafka_server_migration.cpp
    void follow_quorum(Env const& env, Out& out);
    // Whether a KRaft controller has taken over, so that a write to ZooKeeper would be lost.
    bool is_taken_over() const;
    bool is_for_quorum(ChannelEvent const& event) const;
    void close_session(Env const& env, Out& out);

    zookeeper::Client client_;
    KafkaController controller_;
    Broker broker_;
    ZkRegistration registration_;
    ZkConfigManager configs_;
    ZkAdminManager admin_;
    ControlledShutdown shutdown_;
    std::optional<KRaftRegistration> kraft_;
    std::optional<NodeId> kraft_controller_;  // The last value passed to the broker.
    zookeeper::ResumableTask startup_;
    zookeeper::ResumableTask control_task_;
    zookeeper::ResumableTask directory_report_;   // Reports failed log directories.
    zookeeper::ResumableTask controller_lookup_;  // Looks up the controller, before KAFKA-9189.
    std::deque<Control> control_;
    std::size_t unreported_directories_{0};
    std::string cluster_id_;  // From ZooKeeper.
    Instant started_;
    std::string_view startup_failure_;
    Phase phase_{Phase::connecting};
};

}  // namespace odradek::kafka
