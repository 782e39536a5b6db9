// The locks of a broker's logs, which serialize the appends of producers and fetchers to each
// partition. Source: org.apache.kafka.storage.internals.log.UnifiedLog.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/time.h"

namespace odradek::kafka {

using sim::Duration;
using sim::Instant;

class LogLocks {
public:
    // The time from which no thread holds the lock or waits for it.
    Instant& free_at(TopicPartition partition)
    {
        // Fast path: a caller looks a lock up to wait for it, and again to acquire it.
        if (last_ < locks_.size() && locks_[last_].partition == partition)
            return locks_[last_].free_at;
        auto place = std::lower_bound(
            locks_.begin(), locks_.end(), partition,
            [](Lock const& lock, TopicPartition key) { return lock.partition < key; });
        if (place == locks_.end() || place->partition != partition)
            place = locks_.insert(place, {partition, {}});
        last_ = static_cast<std::size_t>(place - locks_.begin());
        return place->free_at;
    }
    void apply_pause(Instant from, Duration length)
    {
        for (Lock& lock : locks_)
            if (lock.free_at > from)
                lock.free_at = lock.free_at + length;
    }
    void reset() { locks_.clear(); }

private:
    struct Lock {
        TopicPartition partition;
        Instant free_at;
    };
    std::vector<Lock> locks_;  // Sorted by partition.
    std::size_t last_{0};      // The index of the last lookup.
};

}  // namespace odradek::kafka
