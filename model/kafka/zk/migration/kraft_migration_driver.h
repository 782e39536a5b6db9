// Leads a cluster from ZooKeeper to KRaft, beside each KRaft controller; that of the quorum's
// leader acts. It waits until everybody is ready, replaces the controller among the brokers, copies
// the metadata into the log, and from then on writes each change to ZooKeeper, too, and tells it to
// the brokers that are still in ZooKeeper mode.
//
//     WAIT_FOR_CONTROLLER_QUORUM -> WAIT_FOR_BROKERS -> BECOME_CONTROLLER -> ZK_MIGRATION ->
//     SYNC_KRAFT_TO_ZK -> KRAFT_CONTROLLER_TO_BROKER_COMM -> DUAL_WRITE
//
// Who leads later, when the metadata is copied, goes from the first to BECOME_CONTROLLER and from
// there to SYNC_KRAFT_TO_ZK. Everything is one queue; what waits for ZooKeeper holds up the rest.
//
// Source: KRaftMigrationDriver; KIP-866, KAFKA-15010, KAFKA-16171, KAFKA-16667.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/base/words/migration.h"
#include "model/kafka/metadata/delta.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/zk/migration/metadata_copy.h"
#include "model/kafka/zk/migration/migration_propagator.h"
#include "model/kafka/zk/migration/migration_zk_client.h"
#include "model/kafka/zk/zookeeper/client.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

class KRaftMigrationDriver {
public:
    using State = MigrationDriverState;

    KRaftMigrationDriver(BrokerId controller, zookeeper::Client::Config zookeeper,
                         ProtocolSwitches const& switches);

    void start(Env const& env, Out& out);
    // This node leads the quorum in that epoch; nothing: it does not any more.
    void on_leadership(Env const& env, std::optional<Epoch> leads, Out& out);
    // More is committed.
    void on_metadata(Env const& env, MetadataImage const& image, MetadataDelta const& delta,
                     Out& out);
    // Whether all voters are there, and know of the migration.
    void set_quorum_ready(bool ready) { quorum_ready_ = ready; }
    // What ZooKeeper had, a batch at a time: to be appended to the metadata log, whose end it is
    // told, and then how far that is committed.
    std::optional<std::vector<MetadataRecord>> take_copied() { return copy_.take(); }
    void on_copy_appended(Offset end) { copy_.on_appended(end); }
    void on_committed(Env const& env, Offset end, Out& out);

    // Channel::zookeeper and Channel::control.
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    // zookeeper_session and migration.
    void on_timer(Env const& env, Timer which, Out& out);
    void close(Env const& env, Out& out);

    State state() const { return state_; }
    zookeeper::Client const& client() const { return client_; }
    // Changes that are committed, and not in ZooKeeper yet.
    std::size_t waiting() const { return queue_.size(); }

private:
    struct Event {
        enum class Kind : std::uint8_t { poll, leadership, metadata };
        Kind kind{Kind::poll};
        std::optional<Epoch> leads{};
        MetadataImage image{};
        MetadataDelta delta{};
    };
    // What an event leads to; kept when it is done.
    struct Outcome {
        State next{};
        MigrationLeadership leadership;
    };

    void settle(Env const& env, Out& out);
    void put(Env const& env, Event event, Out& out);
    void wake(Env const& env, Out& out);
    void go_on(Env const& env, Out& out);
    void carry_out(Env const& env, Event const& event, zookeeper::ResumableTask& task,
                   Outcome& outcome, Out& out);
    void poll(Env const& env, MigrationZkClient& zk, zookeeper::ResumableTask& task,
              Outcome& outcome, Out& out);
    State after_quorum(MigrationLeadership const& leadership) const;
    bool brokers_are_ready(MigrationZkClient& zk, zookeeper::ResumableTask& task, Out& out) const;
    void copy(MigrationZkClient& zk, Out& out);
    void interrupt(words::MigrationInterrupted::Why why, Out& out);
    void enter(State next, Out& out);
    void give_up(Out& out);

    BrokerId controller_;
    ProtocolSwitches switches_;
    zookeeper::Client client_;
    zookeeper::ResumableTask task_;
    MigrationPropagator propagator_;
    MigrationLeadership leadership_;
    State state_{State::uninitialized};
    MetadataImage image_;      // As far as it has worked off.
    std::deque<Event> queue_;  // The first is being carried out.
    MetadataCopy copy_;
    int polls_{0};  // Since the last transition.
    bool quorum_ready_{false};
};

}  // namespace odradek::kafka
