#include "model/kafka/kraft/raft_events.h"

namespace odradek::kafka {

SnapshotRef ListenerContext::missing(ReplicatedLog const& log) const
{
    SnapshotRef snapshot = log.latest_snapshot();
    return snapshot && (!given_ || *given_ < log.start_offset()) ? snapshot : SnapshotRef{};
}

void ListenerContext::load(SnapshotRef const& snapshot)
{
    given_ = snapshot->id.end_offset;
    events_.push_back(RaftSnapshotLoaded{snapshot});
}

std::uint64_t ListenerContext::commit(ReplicatedLog const& log, Offset high_watermark,
                                      std::optional<Epoch> leads)
{
    std::uint64_t bytes = 0;
    if (!given_)
        given_ = Offset{0};
    while (*given_ < high_watermark) {
        BatchRef batch = log.batch_at(*given_);
        if (!batch || batch->end_offset() > high_watermark)
            break;
        given_ = batch->end_offset();
        bytes += batch->size_bytes;
        events_.push_back(RaftCommitted{std::move(batch), leads});
    }
    return bytes;
}

void ListenerContext::change_leader(RaftLeaderChanged const& now, std::optional<Offset> epoch_start)
{
    bool const is_new =
        now.epoch > told_.epoch ||
        (now.epoch == told_.epoch && now.leader != no_broker && told_.leader == no_broker);
    if (!is_new || (epoch_start && (!given_ || *given_ <= *epoch_start)))
        return;
    told_ = now;
    events_.push_back(told_);
    if (epoch_start) {
        claimed_ = true;
        events_.push_back(RaftClaimed{now.epoch});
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
