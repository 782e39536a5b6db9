#include "model/kafka/broker/tiered/index_cache.h"

#include <algorithm>

namespace odradek::kafka::tiered {

SegmentObjectsRef IndexCache::find(ServiceContext const& at, RemoteSegmentId id)
{
    auto const found = entries_.find(id);
    if (found == entries_.end() ||
        at.env.now - found->second.used > at.config.remote_log_index_file_cache_ttl)
        return {};
    found->second.used = at.env.now;
    return found->second.objects;
}

void IndexCache::add(TaskContext const& at, SegmentObjectsRef const& objects)
{
    // An entry refers to all objects of its segment, which must not outlive their deletion.
    std::erase_if(entries_, [&](auto const& entry) {
        MetadataCache const* const cache =
            at.metadata.cache(entry.second.objects->metadata->partition);
        return cache == nullptr || !cache->segments().contains(entry.first);
    });
    entries_[objects->metadata->id] = {objects, at.env.now};
    std::uint64_t bytes = 0;
    for (auto const& [id, entry] : entries_)
        bytes += entry.objects->index_bytes();
    while (bytes >
           static_cast<std::uint64_t>(at.config.remote_log_index_file_cache_total_size_bytes)) {
        auto const oldest =
            std::min_element(entries_.begin(), entries_.end(), [](auto const& a, auto const& b) {
                return a.second.used < b.second.used;
            });
        bytes -= oldest->second.objects->index_bytes();
        entries_.erase(oldest);
    }
}

Progress IndexLoad::poll(TaskContext const& at, IndexCache& cache, RemoteSegmentRef const& segment)
{
    constexpr StoreOperation downloads[] = {StoreOperation::read_offset_index,
                                            StoreOperation::read_time_index,
                                            StoreOperation::read_transaction_index};
    if (!objects_ || objects_->metadata != segment)
        objects_ = cache.find(at, segment->id);
    if (auto const response = at.store_response(call_); response && !objects_) {
        if (response->status != StoreStatus::ok)
            return Progress::failed;
        if (++downloaded_ == std::size(downloads)) {
            objects_ = objects_of(response->payload);
            cache.add(at, objects_);
        }
    }
    if (objects_) {
        cancel(at);
        downloaded_ = 0;
        return Progress::done;
    }
    if (call_ == no_call)
        call_ = at.call_store(downloads[downloaded_], segment);
    return Progress::pending;
}

}  // namespace odradek::kafka::tiered
