#include "model/cluster/figures/topic_limits.h"

#include <algorithm>

#include "model/base/observations/clients.h"
#include "model/base/observations/controller.h"

namespace odradek::kafka {

void TopicLimitFigures::observe(sim::Instant now, Observation const& observation)
{
    if (auto const* const deleted = get_if<SegmentDeleted>(&observation);
        deleted != nullptr && deleted->reason != DeletionReason::log_start) {
        Deletions& topic = deletions[deleted->partition.topic];
        Offset& known = topic.up_to[deleted->partition.partition];
        if (deleted->to > known)
            topic.offsets[deleted->reason] += deleted->to - std::max(known, deleted->from);
        known = std::max(known, deleted->to);
        constexpr std::size_t max_times = 1000;
        if (topic.times.size() < max_times)
            topic.times.insert(now);
    } else if (auto const* const compaction = get_if<LogCompacted>(&observation)) {
        compacted.insert(compaction->partition.topic);
    } else if (auto const* const change = get_if<PartitionChanged>(&observation)) {
        initial_replication_factors.try_emplace(change->partition.topic, change->replicas.size());
        brokers[change->partition.topic].insert(change->replicas.begin(), change->replicas.end());
        std::size_t& smallest =
            smallest_isrs.try_emplace(change->partition.topic, change->replicas.size())
                .first->second;
        if (change->leader != no_broker)
            smallest = std::min(smallest, change->isr.size());
    } else if (holds_alternative<LogDirectoryFailed>(observation)) {
        for (auto& [id, partition] : writes)
            partition.is_interrupted = true;
    } else if (auto const* const failure = get_if<RecordsFailed>(&observation)) {
        failures.emplace(failure->error, failure->partition.topic);
    }
}

void TopicLimitFigures::observe_append(sim::Instant now, RecordsAppended const& append)
{
    if (!append.as_leader)
        return;
    Writes& partition = writes.try_emplace(append.partition, Writes{0, now, now}).first->second;
    if (partition.is_interrupted)
        return;
    partition.bytes += append.batch->size_bytes;
    partition.last = now;
}

}  // namespace odradek::kafka
