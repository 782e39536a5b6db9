// The cores that a process's threads share, including their speed and garbage collection pauses.
// The duration of a piece of work is fixed when it begins.
#pragma once

#include <cstddef>
#include <cstdint>

#include "model/kafka/machine/collector.h"
#include "model/kafka/machine/threads.h"
#include "model/scenario/sections/machine.h"
#include "sim/time.h"

namespace odradek::kafka {

class Processor {
public:
    // `seed` must differ between processes.
    Processor(MachineSpec const& machine, std::uint64_t seed);

    // The time at which a thread starts work that arrives at `arrival`, including its wake-up
    // latency. `others` is the number of other running threads of the process.
    Instant work_start_time(Threads const& threads, std::size_t thread, Instant arrival,
                            std::size_t others) const;
    // Sets the number of threads of other processes that compete for the same cores.
    void set_competing_threads(std::size_t threads)
    {
        competing_threads_ = static_cast<std::int64_t>(threads);
    }
    std::size_t competing_threads() const { return static_cast<std::size_t>(competing_threads_); }
    // The number of running JIT compiler threads.
    std::size_t compiler_threads(Instant time) const { return time < compiled_at_ ? 1 : 0; }
    // The completion time of further work on a running thread, while `others` threads also run.
    Instant run_work(Instant time, Duration cost, std::size_t others);

    GarbageCollector& collector() { return collector_; }
    GarbageCollector const& collector() const { return collector_; }
    // The extra time to transfer a message that exceeds the socket buffer, because the thread
    // sleeps between the pieces. A `buffer` of 0 means that the kernel sizes it as needed.
    Duration chunking_delay(std::uint64_t bytes, std::int64_t buffer) const;
    std::size_t cores() const { return static_cast<std::size_t>(cores_); }
    // Restarts the JIT warm-up, except at the first start of a machine that is declared warm.
    void restart(Instant now);

private:
    GarbageCollector collector_;
    std::int64_t cores_;
    std::int64_t speed_;  // In thousandths.
    Instant ran_until_;   // The end of the latest work on any thread.
    std::int64_t competing_threads_{0};
    bool is_cold_;  // Whether the next start needs a warm-up.
    // The latest end of the current warm-up. Until then, the speed rises with the work done.
    Instant warm_at_;
    Duration warm_up_work_done_;
    Instant compiled_at_;
};

}  // namespace odradek::kafka
