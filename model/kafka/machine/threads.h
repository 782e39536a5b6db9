// A thread pool, represented by the time at which each thread becomes free. New work waits until
// that time, so the pool needs no events.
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
    std::size_t first_free() const
    {
        return static_cast<std::size_t>(std::min_element(threads_.begin(), threads_.end(),
                                                         [](Thread const& a, Thread const& b) {
                                                             return a.free_at < b.free_at;
                                                         }) -
                                        threads_.begin());
    }
    std::size_t busy_at(Instant time) const
    {
        if (time >= all_free_at_)
            return 0;
        return static_cast<std::size_t>(
            std::count_if(threads_.begin(), threads_.end(), [&](Thread const& state) {
                return state.busy_from <= time && state.free_at > time;
            }));
    }
    void occupy(std::size_t thread, Instant from, Instant until)
    {
        busy_ += until - from;
        reserve(thread, from, until);
    }
    // Blocks the thread for the interval without counting it as busy time.
    void reserve(std::size_t thread, Instant from, Instant until)
    {
        Thread& state = threads_[thread];
        if (from > state.free_at)
            state.busy_from = from;
        state.free_at = std::max(state.free_at, until);
        all_free_at_ = std::max(all_free_at_, state.free_at);
    }
    // Assigns work to the thread that is free first.
    void add(Instant from, Duration work)
    {
        std::size_t const thread = first_free();
        Instant const begun = std::max(free_at(thread), from);
        occupy(thread, begun, begun + work);
    }
    // Delays all unfinished work by the length of a pause.
    void apply_pause(Instant from, Duration length)
    {
        for (Thread& state : threads_)
            if (state.free_at > from)
                state.free_at = state.free_at + length;
        all_free_at_ = all_free_at_ + length;
    }
    // Adds idle threads or removes the last ones.
    void resize(std::size_t count, Instant now)
    {
        threads_.resize(std::max<std::size_t>(count, 1), Thread{now, now});
    }
    void reset(Instant now)
    {
        std::fill(threads_.begin(), threads_.end(), Thread{now, now});
        all_free_at_ = now;
    }
    // The total busy time of all threads, including waits during their work.
    Duration busy() const { return busy_; }

private:
    struct Thread {
        Instant busy_from;  // The start of the busy period that ends at `free_at`.
        Instant free_at;
    };
    std::vector<Thread> threads_;
    Instant all_free_at_;  // An upper bound.
    Duration busy_;
};

}  // namespace odradek::kafka
