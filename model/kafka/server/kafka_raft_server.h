// A process of a cluster that keeps its metadata in a log of its own (KRaft): a controller, a
// broker, or both in one (combined mode), over one copy of that log. Composes them, stands for the
// broker with the controller, and routes each input; it decides nothing itself. Source:
// KafkaRaftServer, SharedServer, ControllerServer, BrokerServer.
//
// Another kind of cluster has a server of its own beside this one: it has other controllers, and
// tells the same Broker in its own way who is the controller and what the metadata says.
#pragma once

#include <optional>
#include <tuple>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/controller/controller.h"
#include "model/kafka/kraft/raft_client.h"
#include "model/kafka/server/broker_lifecycle.h"
#include "model/kafka/server/metadata_loader.h"
#include "model/kafka/zk/migration/kraft_migration_driver.h"

namespace odradek::kafka {

// How a broker so configured stands with the controllers.
BrokerLifecycle::Config lifecycle_config(Broker::Config const& config);

class KafkaRaftServer {
public:
    // At least one of them. Who has a controller is capable of being a voter (`raft` says so too).
    // `migration`: leads a cluster from ZooKeeper to here, beside the controller.
    KafkaRaftServer(RaftClient raft, std::optional<Controller> controller,
                    std::optional<Broker> broker,
                    std::optional<KRaftMigrationDriver> migration = std::nullopt);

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
    // Null: this process has none.
    std::tuple<Broker const*, BrokerLifecycle const*, Controller const*, RaftClient const*,
               KRaftMigrationDriver const*>
    parts() const;
    // Everything it knows to be committed.
    MetadataImage const& image() const { return loader_.image(); }

private:
    struct Answers;

    // Carries between the log and who uses it until nothing is left to tell: what was decided into
    // the log, what is committed out of it.
    void settle(Env const& env, Out& out);
    // The same after an input that only the broker had: it cannot reach the log.
    void settle_broker(Env const& env, Out& out);
    void end_turn_of_broker(Env const& env, Out& out);
    void take(Env const& env, RaftEvent const& event, Out& out);
    void publish(Env const& env, Out& out);
    void stop_raft(Env const& env, Out& out);
    bool voters_follow(Env const& env);
    // -- The broker and its standing with the controller
    // What it has applied of the metadata log.
    Offset applied() const { return broker_->image().end_offset() - 1; }
    void proceed(Env const& env, BrokerLifecycle::Progress const& progress, Out& out);
    void shut_down_broker(Env const& env, Out& out);
    // Tells the controller what has become of the broker.
    void look_at_broker(Env const& env, Out& out);

    RaftClient raft_;
    MetadataLoader loader_;
    std::optional<Controller> controller_;
    std::optional<Broker> broker_;
    std::optional<BrokerLifecycle> lifecycle_;  // The broker's.
    std::optional<KRaftMigrationDriver> migration_;
    bool ready_{false};             // The broker serves, and the controller is told.
    std::optional<NodeId> leader_;  // As the broker was told.
    bool snapshot_due_{false};
    bool stopping_{false};  // Its roles are done; the quorum is being left.
    bool over_{false};
    std::vector<RaftEvent> events_;  // Room that is kept between calls.
};

}  // namespace odradek::kafka
