// What a leader of the metadata quorum has appended and not written yet. Source: BatchAccumulator.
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
    // Of a log that ends there.
    Offset end_offset(Offset log_end) const
    {
        return batches_.empty() ? log_end : batches_.back()->end_offset();
    }
    bool any_voters() const;

    // The first batch says when all are written that come until then.
    void append(BatchRef batch, Instant due)
    {
        if (batches_.empty())
            due_ = due;
        batches_.push_back(std::move(batch));
    }
    // The quorum's own records do not linger, nor does what is before them.
    void append_at_once(BatchRef batch, Instant now)
    {
        batches_.push_back(std::move(batch));
        due_ = now;
    }
    Instant due() const { return due_; }  // never(): there is nothing.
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
