// The memory for requests that a broker has begun to read and not worked on. While
// queued.max.request.bytes of it are taken it reads no other; the last may take more than is left.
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
    // Beside what is so large it matters that it takes its room from the first byte on.
    static constexpr std::int64_t large = 8'000'000;

    // Not more than 0: no limit.
    explicit RequestMemory(std::int64_t limit) : limit_(limit) {}

    // When what comes at `arrival` can be read.
    Instant enter(Instant arrival)
    {
        while (!held_.empty() &&
               (held_.back().until <= arrival || (limit_ > 0 && held_bytes_ >= limit_))) {
            arrival = std::max(arrival, held_.back().until);
            held_bytes_ -= held_.back().bytes;
            if (held_.back().bytes >= large)
                give_back(held_.back());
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
    // By all that came before, as of the last enter().
    std::int64_t held() const { return held_bytes_; }
    // By those of them that had room beside one that has been coming in since `begun` and is read
    // at `read`: of some the reading has yet to begin, large ones may be done since.
    std::int64_t held_beside(Instant begun, Instant read) const
    {
        std::int64_t bytes = 0;
        for (Held const& one : held_) {
            if (one.until <= read)
                break;
            bytes += one.from <= read ? one.bytes : 0;
        }
        for (Held const& one : given_back_)
            bytes += one.until > begun ? one.bytes : 0;
        return limit_ > 0 ? std::min(bytes, limit_) : bytes;
    }
    void begin_life()
    {
        held_.clear();
        given_back_.clear();
        held_bytes_ = 0;
    }

private:
    struct Held {
        Instant from;  // It is read from then on.
        Instant until;
        std::int64_t bytes{0};
    };
    static constexpr sim::Duration remembered{10'000'000'000};

    void give_back(Held const& one)
    {
        std::erase_if(given_back_,
                      [&](Held const& old) { return old.until + remembered < one.until; });
        given_back_.push_back(one);
    }

    std::int64_t limit_;
    std::vector<Held> held_;        // The last that is given back comes first.
    std::vector<Held> given_back_;  // Of large ones, lately.
    std::int64_t held_bytes_{0};
};

}  // namespace odradek::kafka
