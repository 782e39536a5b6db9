// The events that a RaftClient delivers to its owner, which must handle them in order.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/process/out.h"
#include "model/kafka/kraft/replicated_log.h"

namespace odradek::kafka {

// The known leader of this epoch. This node is reported as the leader only after its owner has
// received all records of earlier epochs; RaftClaimed then follows.
struct RaftLeaderChanged {
    BrokerId leader{no_broker};
    std::optional<NodeId> node;  // The leader's address.
    Epoch epoch;
};
// This node leads `epoch`, and all earlier records have been delivered as committed.
struct RaftClaimed {
    Epoch epoch;
};
// This node is no longer the leader. Unlike Kafka, whose controller finds out with its next append.
struct RaftResigned {
    Epoch epoch;
};
// Delivered once for each committed batch, in order, including control batches. `leads` is the
// epoch in which this node was the leader when the batch was committed.
struct RaftCommitted {
    BatchRef batch;
    std::optional<Epoch> leads;
};
// The snapshot replaces the owner's state. The next batch begins at the snapshot's end offset.
struct RaftSnapshotLoaded {
    SnapshotRef snapshot;
};
// The Raft layer has appended its own batch (a voter change) after this leader claimed its epoch.
// The owner's next append follows that batch.
struct RaftAppended {
    BatchRef batch;
};
// The owner should call create_snapshot(): the byte or time limit between snapshots is reached.
struct RaftSnapshotDue {};
// shutdown() is complete: another node leads, or no handover is needed.
struct RaftShutDown {};
using RaftEvent = std::variant<RaftLeaderChanged, RaftClaimed, RaftResigned, RaftCommitted,
                               RaftSnapshotLoaded, RaftAppended, RaftSnapshotDue, RaftShutDown>;

// Queues the owner's events and tracks their progress through the log. Source:
// KafkaRaftClient.ListenerContext.
class ListenerContext {
public:
    bool has_events() const { return !events_.empty(); }
    // Replaces the contents of `into` with the pending events.
    void take(std::vector<RaftEvent>& into)
    {
        into.clear();
        into.swap(events_);
    }
    void tell(RaftEvent event) { events_.push_back(std::move(event)); }

    // The snapshot that the owner must load before further batches, or null.
    SnapshotRef missing(ReplicatedLog const& log) const;
    bool has_read() const { return delivered_end_.has_value(); }
    void load(SnapshotRef const& snapshot);
    // Queues the committed batches that were not yet delivered, and returns their size in bytes.
    std::uint64_t commit(ReplicatedLog const& log, Offset high_watermark,
                         std::optional<Epoch> leads);

    // `epoch_start` is set if this node leads. It claims the epoch only after all earlier records
    // are delivered.
    void change_leader(RaftLeaderChanged const& change, std::optional<Offset> epoch_start);
    // Queues RaftAppended if this node has claimed its epoch.
    void append(BatchRef const& batch);
    void resign(Epoch epoch);

private:
    std::vector<RaftEvent> events_;
    std::optional<Offset> delivered_end_;  // The end offset of the delivered records, if any.
    RaftLeaderChanged reported_leader_{no_broker, std::nullopt, no_epoch};
    bool claimed_{false};
};

}  // namespace odradek::kafka
