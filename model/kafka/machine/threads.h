// Threads of one kind, as the moments from which on each of them is free. Whoever comes waits for
// that; nothing happens in between.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

using sim::Duration;
using sim::Instant;

class Threads {
public:
    explicit Threads(std::size_t count = 1) : threads_(std::max<std::size_t>(count, 1)) {}

    std::size_t count() const { return threads_.size(); }
    Instant free_at(std::size_t thread) const { return threads_[thread].free_at; }
    // The one that is free first.
    std::size_t first_free() const
    {
        return static_cast<std::size_t>(std::min_element(threads_.begin(), threads_.end(),
                                                         [](Thread const& a, Thread const& b) {
                                                             return a.free_at < b.free_at;
                                                         }) -
                                        threads_.begin());
    }
    // How many have something to do then.
    std::size_t busy_at(Instant then) const
    {
        if (then >= all_free_at_)
            return 0;
        return static_cast<std::size_t>(
            std::count_if(threads_.begin(), threads_.end(), [&](Thread const& one) {
                return one.busy_from <= then && one.free_at > then;
            }));
    }
    void occupy(std::size_t thread, Instant from, Instant until)
    {
        busy_ += until - from;
        reserve(thread, from, until);
    }
    // It will not come to anything else before.
    void reserve(std::size_t thread, Instant from, Instant until)
    {
        Thread& one = threads_[thread];
        if (from > one.free_at)
            one.busy_from = from;
        one.free_at = std::max(one.free_at, until);
        all_free_at_ = std::max(all_free_at_, one.free_at);
    }
    // Something more for whoever of them comes to it first.
    void add(Instant from, Duration work)
    {
        std::size_t const thread = first_free();
        Instant const begun = std::max(free_at(thread), from);
        occupy(thread, begun, begun + work);
    }
    // Nobody worked for so long: what was to be done is done later.
    void stand_still(Instant from, Duration length)
    {
        for (Thread& one : threads_)
            if (one.free_at > from)
                one.free_at = one.free_at + length;
        all_free_at_ = all_free_at_ + length;
    }
    // More have nothing to do yet; of fewer the first remain.
    void resize(std::size_t count, Instant now)
    {
        threads_.resize(std::max<std::size_t>(count, 1), Thread{now, now});
    }
    void begin_life(Instant now)
    {
        std::fill(threads_.begin(), threads_.end(), Thread{now, now});
        all_free_at_ = now;
    }
    // What all have worked together, and waited for others while they did.
    Duration busy() const { return busy_; }

private:
    struct Thread {
        Instant busy_from;  // Without a break until it is free.
        Instant free_at;
    };
    std::vector<Thread> threads_;
    Instant all_free_at_;  // Or earlier.
    Duration busy_;
};

}  // namespace odradek::kafka
