// The cores that the threads of a process share, at their speed, between the pauses of its garbage
// collector. How long a piece of work takes is settled when it begins.
#pragma once

#include <cstddef>
#include <cstdint>

#include "model/kafka/machine/collector.h"
#include "model/kafka/machine/threads.h"
#include "model/scenario/machine.h"
#include "sim/time.h"

namespace odradek::kafka {

class Processor {
public:
    // `seed`: another one for each process.
    Processor(MachineSpec const& machine, std::uint64_t seed);

    // When a thread begins with what comes at `arrival`. If it sleeps, it has to wake up first.
    // `others`: those of its process that run then.
    Instant begin(Threads const& threads, std::size_t thread, Instant arrival,
                  std::size_t others) const;
    // So many threads of other processes want the same cores from now on.
    void runs_beside(std::size_t threads) { beside_ = static_cast<std::int64_t>(threads); }
    std::size_t beside() const { return static_cast<std::size_t>(beside_); }
    // A thread of its JVM, which compiles.
    std::size_t compiles(Instant then) const { return then < compiled_at_ ? 1 : 0; }
    // When a thread that runs then has done something more. `others`: those that run besides it.
    Instant go_on(Instant then, Duration cost, std::size_t others);

    GarbageCollector& collector() { return collector_; }
    GarbageCollector const& collector() const { return collector_; }
    // How much longer it takes to move what does not fit into a socket's buffer at once: whoever
    // reads or writes it sleeps in between. 0: the kernel makes the buffer as large as it takes.
    Duration in_pieces(std::uint64_t bytes, std::int64_t buffer) const;
    std::size_t cores() const { return static_cast<std::size_t>(cores_); }
    // What was compiled in the last life is compiled again. The first life of one that is warm goes
    // on from before the run.
    void begin_life(Instant now);

private:
    GarbageCollector collector_;
    std::int64_t cores_;
    std::int64_t speed_;  // In thousandths.
    Instant ran_until_;   // Any of its threads.
    std::int64_t beside_{0};
    bool is_cold_;  // When it is started next.
    // Of the last start: until then at most it becomes faster, with what it has worked.
    Instant warm_at_;
    Duration interpreted_;
    Instant compiled_at_;
};

}  // namespace odradek::kafka
