// The queue between a broker's network threads and its handlers. A network thread blocks while it
// contains queued.max.requests requests. Source: kafka.network.RequestChannel.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

using sim::Instant;

class RequestQueue {
public:
    explicit RequestQueue(std::size_t limit) : limit_(limit) {}

    // The time at which a request can enter: when the one `limit_` positions ahead is dequeued.
    Instant enter(Instant arrival) const
    {
        return taken_.size() < limit_ ? arrival : std::max(arrival, taken_[next_]);
    }
    // Records the time at which a handler dequeues the newest request.
    void take(Instant at)
    {
        if (taken_.size() < limit_)
            taken_.push_back(at);
        else
            taken_[next_] = at;
        next_ = (next_ + 1) % limit_;
    }
    void reset()
    {
        taken_.clear();
        next_ = 0;
    }

private:
    std::size_t limit_;
    std::size_t next_{0};         // The index of the oldest entry once the buffer is full.
    std::vector<Instant> taken_;  // A ring buffer of dequeue times.
};

}  // namespace odradek::kafka
