// When a node is to make a snapshot of the metadata: after so many bytes of committed records, or
// so long after the last one, if anything was committed since. One at a time. Source:
// SnapshotGenerator.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::kafka {

class SnapshotSchedule {
public:
    // Without an interval only by bytes.
    SnapshotSchedule(std::uint64_t bytes_between, Duration interval)
        : bytes_between_(bytes_between), interval_(interval)
    {
    }

    void begin(Instant now) { last_ = now; }
    void committed(std::uint64_t bytes) { bytes_ += bytes; }

    bool is_due(Instant now) const
    {
        return !under_way_ && bytes_ != 0 && (bytes_ >= bytes_between_ || now >= next());
    }
    // By time alone; never() while there is no need.
    Instant due() const { return under_way_ || bytes_ == 0 ? Instant::never() : next(); }

    // The owner was asked for one, or one is being written.
    void under_way() { under_way_ = true; }
    void over() { under_way_ = false; }
    // What the owner has made counts from now on, written or not.
    void made(Instant now)
    {
        bytes_ = 0;
        last_ = now;
        under_way_ = false;
    }

private:
    Instant next() const { return interval_.ns > 0 ? last_ + interval_ : Instant::never(); }

    std::uint64_t bytes_between_;
    Duration interval_;
    std::uint64_t bytes_{0};  // Committed since the last one,
    Instant last_;            // which was then.
    bool under_way_{false};
};

}  // namespace odradek::kafka
