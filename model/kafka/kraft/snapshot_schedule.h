// Schedules metadata snapshots, one at a time: after a number of committed bytes, or after an
// interval in which any record was committed. Source: SnapshotGenerator.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::kafka {

class SnapshotSchedule {
public:
    // An interval of zero disables the time limit.
    SnapshotSchedule(std::uint64_t bytes_between, Duration interval)
        : bytes_between_(bytes_between), interval_(interval)
    {
    }

    void begin(Instant now) { last_ = now; }
    void committed(std::uint64_t bytes) { bytes_ += bytes; }

    bool is_due(Instant now) const
    {
        return !in_progress_ && bytes_ != 0 && (bytes_ >= bytes_between_ || now >= next());
    }
    // The end of the interval; never() during a snapshot, or if no records have been committed.
    Instant due() const { return in_progress_ || bytes_ == 0 ? Instant::never() : next(); }

    // A snapshot has been requested from the owner or is being written.
    void under_way() { in_progress_ = true; }
    // The snapshot is no longer in progress.
    void over() { in_progress_ = false; }
    // Resets both limits when the owner creates a snapshot, even if it is not yet written.
    void made(Instant now)
    {
        bytes_ = 0;
        last_ = now;
        in_progress_ = false;
    }

private:
    Instant next() const { return interval_.ns > 0 ? last_ + interval_ : Instant::never(); }

    std::uint64_t bytes_between_;
    Duration interval_;
    std::uint64_t bytes_{0};  // Committed since the last snapshot.
    Instant last_;            // The time of the last snapshot.
    bool in_progress_{false};
};

}  // namespace odradek::kafka
