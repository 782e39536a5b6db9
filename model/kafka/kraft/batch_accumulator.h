// The batches that the metadata quorum's leader has accepted but not yet written. Source:
// BatchAccumulator.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "model/base/metadata/records.h"
#include "model/base/process/out.h"

namespace odradek::kafka {

class BatchAccumulator {
public:
    bool empty() const { return batches_.empty(); }
    std::size_t size() const { return batches_.size(); }
    // The end offset that the log will have after these batches are written.
    Offset end_offset(Offset log_end) const
    {
        return batches_.empty() ? log_end : batches_.back()->end_offset();
    }
    bool any_voters() const;  // Whether a batch contains a VotersRecord.

    // The first batch sets the deadline for writing all of them.
    void append(BatchRef batch, Instant due)
    {
        if (batches_.empty())
            due_ = due;
        batches_.push_back(std::move(batch));
    }
    // For control records, which are written without lingering, together with earlier batches.
    void append_at_once(BatchRef batch, Instant now)
    {
        batches_.push_back(std::move(batch));
        due_ = now;
    }
    Instant due() const { return due_; }  // never() if empty.
    std::vector<BatchRef> drain()
    {
        due_ = Instant::never();
        return std::exchange(batches_, {});
    }

private:
    std::vector<BatchRef> batches_;
    Instant due_{Instant::never()};
};

}  // namespace odradek::kafka
