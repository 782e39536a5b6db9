// A machine and its inputs in progress, whose handlers have not been called yet.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/network/connection.h"
#include "sim/time.h"

namespace odradek::sim {

template <class Machine, class Input>
class Work {
public:
    struct Task {
        Input input;
        Instant done;
        bool is_forgotten{false};  // The input was discarded, or this slot is free.
        bool is_overdue{false};    // Its event fired while the process was paused.
    };

    explicit Work(Machine initial_machine) : machine(std::move(initial_machine)) {}

    // Delays `done` so that inputs from one peer, or from the disk, complete in arrival order.
    Instant in_peer_order(Peer peer, Instant done)
    {
        auto const position = std::lower_bound(
            peer_orders_.begin(), peer_orders_.end(), peer,
            [](PeerOrder const& order, Peer wanted) { return order.peer < wanted; });
        if (position == peer_orders_.end() || position->peer != peer) {
            peer_orders_.insert(position, {peer, done});
            return done;
        }
        position->done = std::max(position->done, done);
        return position->done;
    }
    Instant in_disk_order(Instant done) { return disk_ = std::max(disk_, done); }

    // Tasks keep their number until they are taken.
    std::uint32_t add(Input const& input, Instant done)
    {
        if (free_.empty()) {
            tasks_.push_back({input, done});
            return static_cast<std::uint32_t>(tasks_.size() - 1);
        }
        std::uint32_t const number = free_.back();
        free_.pop_back();
        tasks_[number] = {input, done};
        return number;
    }
    Task& operator[](std::uint32_t number) { return tasks_[number]; }
    Task take(std::uint32_t number)
    {
        free_.push_back(number);
        return std::exchange(tasks_[number], Task{{}, {}, true});
    }
    // Discards the inputs in progress for which `should_discard` returns true.
    template <class Predicate>
    void forget_if(Predicate should_discard)
    {
        for (Task& task : tasks_)
            task.is_forgotten = task.is_forgotten || should_discard(task.input);
    }
    void clear()
    {
        tasks_.clear();
        free_.clear();
        peer_orders_.clear();
        disk_ = {};
    }

    // Delays all tasks, and calls `schedule(number)` for each overdue one.
    template <class Schedule>
    void delay(Duration by, Schedule schedule)
    {
        disk_ = disk_ + by;
        for (PeerOrder& order : peer_orders_)
            order.done = order.done + by;
        for (std::size_t i = 0; i < tasks_.size(); ++i) {
            tasks_[i].done = tasks_[i].done + by;
            if (std::exchange(tasks_[i].is_overdue, false))
                schedule(static_cast<std::uint32_t>(i));
        }
    }
    template <class Visit>
    void for_each(Visit visit) const
    {
        for (Task const& task : tasks_)
            if (!task.is_forgotten)
                visit(task.input);
    }

    Machine machine;
    Instant paused_at;
    std::vector<std::uint32_t> core_sharers;  // Indexes of the Work objects on the same cores.

private:
    struct PeerOrder {
        Peer peer;
        Instant done;
    };
    std::vector<Task> tasks_;
    std::vector<std::uint32_t> free_;
    // The latest completion time of each peer, sorted by peer.
    std::vector<PeerOrder> peer_orders_;
    Instant disk_;
};

}  // namespace odradek::sim
