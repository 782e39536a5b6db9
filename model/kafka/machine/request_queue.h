// What is between the network threads of a broker and its handlers: at most queued.max.requests. A
// network thread whose request does not fit stands still with it. Source:
// kafka.network.RequestChannel.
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

    // When there is room for what comes at `arrival`: the one so many places before it is taken.
    Instant enter(Instant arrival) const
    {
        return taken_.size() < limit_ ? arrival : std::max(arrival, taken_[next_]);
    }
    // A handler has taken the request that came last.
    void take(Instant at)
    {
        if (taken_.size() < limit_)
            taken_.push_back(at);
        else
            taken_[next_] = at;
        next_ = (next_ + 1) % limit_;
    }
    void begin_life()
    {
        taken_.clear();
        next_ = 0;
    }

private:
    std::size_t limit_;
    std::size_t next_{0};         // The oldest, when there are as many as fit.
    std::vector<Instant> taken_;  // The last ones, round and round.
};

}  // namespace odradek::kafka
