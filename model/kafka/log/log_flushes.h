// A log's recovery point and its flushes in flight. Source: UnifiedLog (flush,
// updateRecoveryPoint), LocalLog.markFlushed.
#pragma once

#include <algorithm>
#include <cstdint>

#include "model/base/process/out.h"
#include "model/base/protocol/types.h"
#include "sim/containers/fifo.h"

namespace odradek::kafka {

class LogFlushes {
public:
    Offset recovery_point() const { return recovery_point_; }
    // The offset up to which a flush has been requested.
    Offset asked_to() const { return requested_end_; }
    Instant last() const { return last_; }
    bool any_of(sim::FileId file) const;

    void start_at(Offset recovery_point, Instant now)
    {
        recovery_point_ = requested_end_ = recovery_point;
        last_ = now;
    }
    void set_last(Instant now) { last_ = now; }
    void on_requested(Offset end, sim::FileId file);
    // Completes the oldest flush. Returns true if the recovery point has advanced.
    bool on_flushed();
    // The log has been truncated to `end`.
    void cut(Offset end);

    // Records that an append waits for the most recently requested flush.
    void set_awaited() { awaited_ = count_; }
    // Both are counts of flushes. The waiting appends are durable once done() reaches awaited().
    std::uint32_t awaited() const { return awaited_; }
    std::uint32_t done() const { return done_; }
    // Takes over from a log that this one replaces. All flushes of that log count as done, which
    // releases the appends that wait for them.
    void succeed(LogFlushes const& replaced)
    {
        count_ += replaced.count_;
        done_ += replaced.count_;
    }

private:
    struct Flush {
        Offset end;
        sim::FileId file;
    };

    Offset recovery_point_{0};
    Offset requested_end_{0};
    sim::Fifo<Flush> in_flight_;
    Instant last_;
    std::uint32_t count_{0};  // The number of flushes requested.
    std::uint32_t awaited_{0};
    std::uint32_t done_{0};
};

}  // namespace odradek::kafka
