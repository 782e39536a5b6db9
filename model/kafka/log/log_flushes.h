// How far a log is durable: its recovery point, and the flushes that are under way. Source:
// UnifiedLog (flush, updateRecoveryPoint), LocalLog.markFlushed.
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
    // Up to where a flush is asked for.
    Offset asked_to() const { return asked_to_; }
    Instant last() const { return last_; }
    bool any_of(sim::FileId file) const;

    void start_at(Offset recovery_point, Instant now)
    {
        recovery_point_ = asked_to_ = recovery_point;
        last_ = now;
    }
    void set_last(Instant now) { last_ = now; }
    void ask(Offset end, sim::FileId file);
    // One is done. True when the recovery point has moved.
    bool on_flushed();
    // The log ends there now.
    void cut(Offset end);

    // Who has appended something waits for the last that is asked for now.
    void set_awaited() { awaited_ = count_; }
    std::uint32_t awaited() const { return awaited_; }
    std::uint32_t done() const { return done_; }
    // Completes the tickets of a log that this one replaces.
    void succeed(LogFlushes const& replaced)
    {
        count_ += replaced.count_;
        done_ += replaced.count_;
    }

private:
    struct Flush {
        Offset end;  // Up to where.
        sim::FileId file;
    };

    Offset recovery_point_{0};
    Offset asked_to_{0};
    sim::Fifo<Flush> under_way_;
    Instant last_;
    std::uint32_t count_{0};  // That were asked for.
    std::uint32_t awaited_{0};
    std::uint32_t done_{0};
};

}  // namespace odradek::kafka
