#include "model/kafka/replica/replication_quota.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "sim/wide.h"

namespace odradek::kafka {

// TopicConfigHandler.parseThrottledPartitions.
ThrottledPartitions throttled_on(BrokerId broker, std::string_view list)
{
    ThrottledPartitions partitions;
    while (list.starts_with(' '))
        list.remove_prefix(1);
    if (list == "*") {
        partitions.all = true;
        return partitions;
    }
    while (!list.empty()) {
        std::size_t const comma = list.find(',');
        std::string_view entry = list.substr(0, comma);
        list.remove_prefix(comma == std::string_view::npos ? list.size() : comma + 1);
        while (entry.starts_with(' '))
            entry.remove_prefix(1);
        std::int32_t partition = 0;
        std::int32_t replica = 0;
        char const* const end = entry.data() + entry.size();
        auto const first = std::from_chars(entry.data(), end, partition);
        if (first.ec != std::errc{} || first.ptr == end || *first.ptr != ':')
            continue;
        auto const second = std::from_chars(first.ptr + 1, end, replica);
        if (second.ec == std::errc{} && replica == broker.value)
            partitions.numbers.push_back(partition);
    }
    std::sort(partitions.numbers.begin(), partitions.numbers.end());
    return partitions;
}

ReplicationQuota::ReplicationQuota(std::int64_t bound, std::int32_t samples, sim::Duration window)
    : bound_(bound), copied_(samples, window)
{
}

void ReplicationQuota::set_throttled(TopicId topic, ThrottledPartitions partitions)
{
    auto const at = std::lower_bound(topics_.begin(), topics_.end(), topic,
                                     [](Topic const& one, TopicId id) { return one.id < id; });
    bool const known = at != topics_.end() && at->id == topic;
    if (partitions.none()) {
        if (known)
            topics_.erase(at);
    } else if (known) {
        at->partitions = std::move(partitions);
    } else {
        topics_.insert(at, {topic, std::move(partitions)});
    }
}

bool ReplicationQuota::is_throttled(TopicPartition partition) const
{
    if (topics_.empty())
        return false;
    auto const at = std::lower_bound(topics_.begin(), topics_.end(), partition.topic,
                                     [](Topic const& one, TopicId id) { return one.id < id; });
    if (at == topics_.end() || at->id != partition.topic)
        return false;
    return at->partitions.all ||
           std::binary_search(at->partitions.numbers.begin(), at->partitions.numbers.end(),
                              partition.partition);
}

void ReplicationQuota::record(sim::Instant now, std::uint64_t bytes)
{
    copied_.record(now, static_cast<std::int64_t>(bytes));
}

// SimpleRate.
bool ReplicationQuota::exceeded(sim::Instant now)
{
    if (copied_.empty())
        return false;
    SampledSum::Measured const is = copied_.measure(now);
    using sim::Wide;
    return Wide{is.sum} * 1000 > Wide{bound_} * std::max(is.elapsed_ms, copied_.window_ms());
}

}  // namespace odradek::kafka
