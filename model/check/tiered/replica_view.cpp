#include "model/check/tiered/replica_view.h"

#include <algorithm>

#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

bool ReplicaView::uploads() const { return partition.tiered() && !topic.remote_log_copy_disable; }

bool ReplicaView::is_ready() const
{
    return manager != nullptr && manager->metadata().is_ready(partition.id());
}

CopyStatus ReplicaView::copy_status() const
{
    return manager != nullptr ? manager->copy_status(partition.id()) : CopyStatus::none;
}

SegmentTotals ReplicaView::copy_lag() const
{
    SegmentTotals lag;
    auto const& segments = log.segments();
    Offset const pending = std::max(log.highest_remote_offset() + 1, log.start());
    for (std::size_t i = segments.size() - 1; i > 0 && segments[i].base() > pending; --i)
        lag.add(segments[i - 1].size_bytes());
    return lag;
}

bool ReplicaView::finds_remote(Offset offset) const
{
    Epoch const epoch = log.epochs().epoch_at(offset);
    if (!partition.is_remote(offset) || epoch == no_epoch || manager == nullptr)
        return false;
    // Clients retry while the metadata is loading.
    if (!is_ready())
        return !manager->metadata().failed();
    MetadataCache const* const cache = manager->metadata().cache(partition.id());
    return cache != nullptr && cache->find(epoch, offset);
}

std::string_view upload_obstacle(CopyStatus status)
{
    switch (status) {
    case CopyStatus::none:
        return "no copy task is running";
    case CopyStatus::idle:
        return "waiting for the next copy task";
    case CopyStatus::not_ready:
        return "remote metadata is not loaded";
    case CopyStatus::no_thread:
        return "all copier threads are busy";
    case CopyStatus::quota:
        return "the copy quota is exhausted";
    case CopyStatus::metadata_write:
        return "a metadata write is pending";
    case CopyStatus::uploading:
        return "an upload is in progress";
    case CopyStatus::failed:
        return "the last upload failed";
    case CopyStatus::delayed:
        break;
    }
    return "delayed by remote.copy.lag.*";
}

}  // namespace odradek::kafka::tiered
