// Migrates a cluster from ZooKeeper to KRaft. Each KRaft controller has a driver, and the quorum
// leader's is active. It waits until all controllers and brokers are ready, replaces the ZooKeeper
// controller, and copies the metadata into the log. It then writes each change to ZooKeeper too,
// and sends it to the brokers that are still in ZooKeeper mode.
//
//   WAIT_FOR_CONTROLLER_QUORUM -> WAIT_FOR_BROKERS -> BECOME_CONTROLLER -> ZK_MIGRATION
//     -> SYNC_KRAFT_TO_ZK -> KRAFT_CONTROLLER_TO_BROKER_COMM -> DUAL_WRITE
//
// A leader that is elected after the copy skips WAIT_FOR_BROKERS and ZK_MIGRATION. All events share
// one queue, so an event that waits for ZooKeeper blocks the others.
//
// Source: KRaftMigrationDriver; KIP-866, KAFKA-15010, KAFKA-16171, KAFKA-16667.
//
// Unlike Kafka, whose brokers switch at once: after the KRaft controller takes over, a partition
// leader sends its first request to the old controller, which rejects it.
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
    // `leader_epoch` is the epoch in which this node leads the quorum, or nullopt if it has
    // resigned.
    void on_leadership(Env const& env, std::optional<Epoch> leader_epoch, Out& out);
    // New metadata has been committed.
    void on_metadata(Env const& env, MetadataImage const& image, MetadataDelta const& delta,
                     Out& out);
    // Whether all voters are present and have the migration enabled.
    void set_quorum_ready(bool ready) { quorum_ready_ = ready; }
    // The next batch of metadata copied from ZooKeeper. The caller appends it to the metadata log,
    // reports its end offset with on_copy_appended(), and later calls on_committed().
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
        std::optional<Epoch> leader_epoch{};
        MetadataImage image{};
        MetadataDelta delta{};
    };
    // The result of an event, which takes effect when the event completes.
    struct Outcome {
        State next{};
        MigrationLeadership leadership;
    };

    void process_zookeeper_events(Env const& env, Out& out);
    void enqueue(Env const& env, Event event, Out& out);
    void wake(Env const& env, Out& out);
    void process_queue(Env const& env, Out& out);
    void process_event(Env const& env, Event const& event, zookeeper::ResumableTask& task,
                       Outcome& outcome, Out& out);
    void poll(Env const& env, MigrationZkClient& zk, zookeeper::ResumableTask& task,
              Outcome& outcome, Out& out);
    State state_after_quorum(MigrationLeadership const& leadership) const;
    bool brokers_are_ready(MigrationZkClient& zk, zookeeper::ResumableTask& task, Out& out) const;
    void copy(MigrationZkClient& zk, Out& out);
    void interrupt(words::MigrationInterrupted::Why reason, Out& out);
    void enter(State next, Out& out);
    void drop_event(Out& out);

    BrokerId controller_;
    ProtocolSwitches switches_;
    zookeeper::Client client_;
    zookeeper::ResumableTask task_;
    MigrationPropagator propagator_;
    MigrationLeadership leadership_;
    State state_{State::uninitialized};
    MetadataImage image_;      // The image of the last processed event.
    std::deque<Event> queue_;  // The first event is in progress.
    MetadataCopy copy_;
    int polls_{0};  // Since the last transition.
    bool quorum_ready_{false};
};

}  // namespace odradek::kafka
