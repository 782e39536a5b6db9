// A process of a cluster that keeps its metadata in ZooKeeper: a broker, and in it a controller,
// which is active in one of them. Composes them over one ZooKeeper session, registers the broker in
// it, and routes each input. Source: KafkaServer, KafkaApis.
//
//     connecting    -> recovering     the cluster's configurations are read
//     recovering    -> registering    the logs are open
//     registering   -> running        /brokers/ids/N is made; requests are served from here on
//     running       -> leaving        asked to stop: the controller moves what is led here, if it
//                                     can; the logs are closed
//     leaving       -> over           the session is closed
//
// When the session expires it goes on serving and registers anew.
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
    // `kraft`: zookeeper.metadata.migration.enable.
    KafkaServer(zookeeper::Client::Config zookeeper, KafkaController controller,
                Broker::Config broker, std::optional<KRaftRegistration> kraft = std::nullopt);

    // -- Inputs (sim/engine/node.h)
    // ------------------------------------------------------------------
    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_request(Env const& env, RequestId request, Message const& message, Out& out);
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_read(Env const& env, sim::FileId file, Out& out);
    void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);
    void on_shutdown(Env const& env, Out& out);

    // -- For judges, reports and tests --------------------------------------------------------
    std::optional<NodeId> kraft_controller() const { return kraft_controller_; }
    bool recovers_logs() const { return life_ == Life::recovering; }
    std::tuple<Broker const*, KafkaController const*, zookeeper::Client const*> parts() const
    {
        return {&broker_, &controller_, &client_};
    }
    // The broker's metadata cache.
    MetadataImage const& image() const { return broker_.image(); }
    // The reason for which a starting Kafka broker would have exited, while this one retries.
    std::string_view startup_failure() const { return startup_failure_; }

private:
    enum class Life : std::uint8_t { connecting, recovering, registering, running, leaving, over };
    struct Answers;
    // What a controller says: one after the other (ReplicaManager.replicaStateChangeLock).
    struct Control {
        RequestId request;
        Message message;
        std::vector<std::string> topics{};  // Whose configuration is read for it.
    };

    // Carries on what others have left to do.
    void settle(Env const& env, Out& out);
    void on_zookeeper(Env const& env, zookeeper::Client::Event const& event, Out& out);
    ZkAdminManager::Context admin(Env const& env, Out& out)
    {
        return {env, broker_.image(), client_, out};
    }
    // -- kafka_server_control.cpp
    void take_control(Env const& env, RequestId request, Message const& message, Out& out);
    void work_off_control(Env const& env, Out& out);
    void answer_control(Env const& env, Control const& control, zookeeper::ResumableTask& task,
                        Out& out);
    // -- kafka_server_life.cpp
    void start_up(Env const& env, Out& out);
    void check_startup(Env const& env);
    void read_cluster(Env const& env, zookeeper::ResumableTask& task, Out& out);
    void register_broker(Env const& env, Out& out);
    void on_registered(Env const& env, BrokerEpoch epoch, Out& out);
    void apply_configs(Env const& env, Out& out);
    void update_unclean_default(Env const& env, Out& out);
    void tell_failed_directories(Env const& env, Out& out);
    void ask_to_stop(Env const& env, Out& out);
    // -- kafka_server_migration.cpp
    void follow_quorum(Env const& env, Out& out);
    bool is_taken_over() const;
    bool is_for_quorum(ChannelEvent const& event) const;
    void leave(Env const& env, Out& out);

    zookeeper::Client client_;
    KafkaController controller_;
    Broker broker_;
    ZkRegistration registration_;
    ZkConfigManager configs_;
    ZkAdminManager admin_;
    ControlledShutdown shutdown_;
    std::optional<KRaftRegistration> kraft_;
    std::optional<NodeId> kraft_controller_;  // As the broker was told.
    zookeeper::ResumableTask startup_;
    zookeeper::ResumableTask controlling_;
    zookeeper::ResumableTask telling_;  // Of log directories that have failed.
    zookeeper::ResumableTask asking_;   // Who the controller is, before KAFKA-9189.
    std::deque<Control> control_;
    std::size_t untold_directories_{0};
    std::string cluster_id_;  // From ZooKeeper.
    Instant started_;
    std::string_view startup_failure_;
    Life life_{Life::connecting};
};

}  // namespace odradek::kafka
