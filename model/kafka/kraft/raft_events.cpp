#include "model/kafka/kraft/raft_events.h"

namespace odradek::kafka {

SnapshotRef ListenerContext::missing(ReplicatedLog const& log) const
{
    SnapshotRef snapshot = log.latest_snapshot();
    return snapshot && (!delivered_end_ || *delivered_end_ < log.start_offset()) ? snapshot
                                                                                 : SnapshotRef{};
}

void ListenerContext::load(SnapshotRef const& snapshot)
{
    delivered_end_ = snapshot->id.end_offset;
    events_.push_back(RaftSnapshotLoaded{snapshot});
}

std::uint64_t ListenerContext::commit(ReplicatedLog const& log, Offset high_watermark,
                                      std::optional<Epoch> leads)
{
    std::uint64_t bytes = 0;
    if (!delivered_end_)
        delivered_end_ = Offset{0};
    while (*delivered_end_ < high_watermark) {
        BatchRef batch = log.batch_at(*delivered_end_);
        if (!batch || batch->end_offset() > high_watermark)
            break;
        delivered_end_ = batch->end_offset();
        bytes += batch->size_bytes;
        events_.push_back(RaftCommitted{std::move(batch), leads});
    }
    return bytes;
}

void ListenerContext::change_leader(RaftLeaderChanged const& change,
                                    std::optional<Offset> epoch_start)
{
    bool const is_new = change.epoch > reported_leader_.epoch ||
                        (change.epoch == reported_leader_.epoch && change.leader != no_broker &&
                         reported_leader_.leader == no_broker);
    if (!is_new || (epoch_start && (!delivered_end_ || *delivered_end_ <= *epoch_start)))
        return;
    reported_leader_ = change;
    events_.push_back(reported_leader_);
    if (epoch_start) {
        claimed_ = true;
        events_.push_back(RaftClaimed{change.epoch});
    }
}

void ListenerContext::append(BatchRef const& batch)
{
    if (claimed_)
        events_.push_back(RaftAppended{batch});
}

void ListenerContext::resign(Epoch epoch)
{
    if (claimed_)
        events_.push_back(RaftResigned{epoch});
    claimed_ = false;
}

}  // namespace odradek::kafka
