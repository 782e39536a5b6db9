// Registers a ZooKeeper-mode broker with the KRaft controllers during a migration
// (zookeeper.metadata.migration.enable). It replicates the metadata log without applying its
// records. Source: KafkaServer.startup, KIP-866.
#pragma once

#include <optional>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/kafka/kraft/raft_client.h"
#include "model/kafka/server/broker_lifecycle.h"

namespace odradek::kafka {

class KRaftRegistration {
public:
    KRaftRegistration(RaftClient raft, BrokerLifecycle::Config lifecycle);

    // Opens the metadata log and returns the ID of its directory.
    DirectoryId open(Env const& env, Out& out);
    // Registers, with the log directories that are online.
    void start(Env const& env, std::vector<DirectoryId> directories, Out& out);
    // `place` is the directory's index in log.dirs.
    void on_log_dir_failed(DirectoryId directory, std::uint32_t place, Out& out)
    {
        lifecycle_.on_log_dir_failed(directory, place, out);
    }
    // Call when the broker starts serving requests.
    void set_ready(Env const& env, Out& out) { lifecycle_.set_ready_to_unfence(env, out); }
    void begin_controlled_shutdown(Env const& env, Out& out);
    bool may_stop() const { return may_stop_; }

    bool owns(sim::FileId file) const { return raft_.owns(file); }
    // Whether the node is a configured voter of the KRaft quorum.
    bool is_quorum(NodeId node) const;
    bool is_quorum(BrokerId controller) const;
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer which, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);

    BrokerEpoch epoch() const { return lifecycle_.broker_epoch(); }  // -1 until it is registered.
    std::optional<NodeId> controller() const { return raft_.leader_node(); }
    BrokerLifecycle const& lifecycle() const { return lifecycle_; }

private:
    // Consumes the Raft client's events, and passes a new quorum leader to `lifecycle_`.
    void settle(Env const& env, Out& out);
    void on_progress(BrokerLifecycle::Progress const& progress)
    {
        may_stop_ |= progress.shutdown_granted;
    }

    RaftClient raft_;
    BrokerLifecycle lifecycle_;
    std::optional<NodeId> leader_;        // The quorum leader last passed to `lifecycle_`.
    Offset committed_offset_{no_offset};  // The highest committed offset.
    bool may_stop_{false};
};

}  // namespace odradek::kafka
