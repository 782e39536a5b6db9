// The memory pool for requests that a broker has begun to read and not yet processed. The broker
// stops reading while queued.max.request.bytes are in use; the last request may exceed the limit.
// Source: org.apache.kafka.common.memory.SimpleMemoryPool.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

using sim::Instant;

class RequestMemory {
public:
    // From this size on, it matters that a request occupies memory from its first byte.
    static constexpr std::int64_t large = 8'000'000;

    // A limit of zero or less means unlimited.
    explicit RequestMemory(std::int64_t limit) : limit_(limit) {}

    // The earliest time at which a request that arrives at `arrival` can be read.
    Instant enter(Instant arrival)
    {
        while (!held_.empty() &&
               (held_.back().until <= arrival || (limit_ > 0 && held_bytes_ >= limit_))) {
            arrival = std::max(arrival, held_.back().until);
            held_bytes_ -= held_.back().bytes;
            if (held_.back().bytes >= large)
                release(held_.back());
            held_.pop_back();
        }
        return arrival;
    }
    void hold(std::uint64_t bytes, Instant from, Instant until)
    {
        Held const held{from, until, static_cast<std::int64_t>(bytes)};
        held_.insert(
            std::upper_bound(held_.begin(), held_.end(), held,
                             [](Held const& a, Held const& b) { return a.until > b.until; }),
            held);
        held_bytes_ += held.bytes;
    }
    // The bytes of all earlier requests that were still in memory at the last enter().
    std::int64_t held() const { return held_bytes_; }
    // The bytes that are in memory together with a request that began to arrive at `begun` and is
    // read at `read`. Excludes requests that are read later, and includes large ones released since
    // `begun`.
    std::int64_t held_concurrently(Instant begun, Instant read) const
    {
        std::int64_t bytes = 0;
        for (Held const& request : held_) {
            if (request.until <= read)
                break;
            bytes += request.from <= read ? request.bytes : 0;
        }
        for (Held const& request : released_)
            bytes += request.until > begun ? request.bytes : 0;
        return limit_ > 0 ? std::min(bytes, limit_) : bytes;
    }
    void reset()
    {
        held_.clear();
        released_.clear();
        held_bytes_ = 0;
    }

private:
    struct Held {
        Instant from;  // The time at which reading begins.
        Instant until;
        std::int64_t bytes{0};
    };
    static constexpr sim::Duration release_history{10'000'000'000};

    void release(Held const& request)
    {
        std::erase_if(released_,
                      [&](Held const& old) { return old.until + release_history < request.until; });
        released_.push_back(request);
    }

    std::int64_t limit_;
    std::vector<Held> held_;      // Sorted by descending release time.
    std::vector<Held> released_;  // Recently released large requests.
    std::int64_t held_bytes_{0};
};

}  // namespace odradek::kafka
