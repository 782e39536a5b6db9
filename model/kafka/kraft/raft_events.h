// What the owner of a RaftClient must act on, in this order.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/process/out.h"
#include "model/kafka/kraft/replicated_log.h"

namespace odradek::kafka {

// The leader of this epoch, as far as it is known; this node itself only when it has read
// everything before its epoch (then RaftClaimed follows).
struct RaftLeaderChanged {
    BrokerId leader{no_broker};
    std::optional<NodeId> node;  // Where the leader listens.
    Epoch epoch;
};
// This node leads `epoch`, and everything before it has been given as committed.
struct RaftClaimed {
    Epoch epoch;
};
// It leads no more. Unlike Kafka, whose controller finds out with its next append.
struct RaftResigned {
    Epoch epoch;
};
// Each committed batch once, in order; control batches too. `leads`: the epoch in which this node
// led when it was committed.
struct RaftCommitted {
    BatchRef batch;
    std::optional<Epoch> leads;
};
// Forget everything: this is the state now, and the next batch begins at its end.
struct RaftSnapshotLoaded {
    SnapshotRef snapshot;
};
// The quorum itself has appended a batch (voters) after this leader had claimed its epoch: what is
// appended next stands behind it.
struct RaftAppended {
    BatchRef batch;
};
// So much has been committed since the last snapshot, or so long ago was it, that the owner should
// make one of what it has (create_snapshot).
struct RaftSnapshotDue {};
// shutdown() is complete: another leads, or nobody needs to know.
struct RaftShutDown {};
using RaftEvent = std::variant<RaftLeaderChanged, RaftClaimed, RaftResigned, RaftCommitted,
                               RaftSnapshotLoaded, RaftAppended, RaftSnapshotDue, RaftShutDown>;

// How far the owner has been told. Source: KafkaRaftClient.ListenerContext.
class ListenerContext {
public:
    bool has_events() const { return !events_.empty(); }
    // Exchanges `into` (cleared) with what has happened since it was last asked.
    void take(std::vector<RaftEvent>& into)
    {
        into.clear();
        into.swap(events_);
    }
    void tell(RaftEvent event) { events_.push_back(std::move(event)); }

    // The snapshot that the owner needs before anything else; null: none.
    SnapshotRef missing(ReplicatedLog const& log) const;
    bool has_read() const { return given_.has_value(); }  // Anything.
    void load(SnapshotRef const& snapshot);
    // What is committed and was not told yet; how many bytes that is.
    std::uint64_t commit(ReplicatedLog const& log, Offset high_watermark,
                         std::optional<Epoch> leads);

    // `epoch_start`: of this node, if it leads; it does so only when all before that is read.
    void change_leader(RaftLeaderChanged const& now, std::optional<Offset> epoch_start);
    void append(BatchRef const& batch);
    void resign(Epoch epoch);

private:
    std::vector<RaftEvent> events_;
    std::optional<Offset> given_;  // Of committed records: up to here; nothing: none yet.
    RaftLeaderChanged told_{no_broker, std::nullopt, no_epoch};
    bool claimed_{false};
};

}  // namespace odradek::kafka
