// Fetches of the metadata log that wait for new data. Source: ThresholdPurgatory.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/process/out.h"

namespace odradek::kafka {

struct ParkedFetch {
    RequestId request;
    ReplicaKey replica;
    FetchPartition wanted;
    Offset high_watermark;  // The value for the response if the fetch times out.
    Instant deadline;
};

class MetadataPurgatory {
public:
    void add(ParkedFetch fetch);
    // Marks the fetches for another check, because they may now be satisfied.
    void wake() { awake_ = true; }
    bool is_awake() const { return awake_; }
    bool is_due(Instant now) const { return awake_ || now >= deadline(); }
    // The earliest deadline, or never() if no fetch waits.
    Instant deadline() const
    {
        return fetches_.empty() ? Instant::never() : fetches_.front().deadline;
    }
    // Calls respond(fetch) for each fetch, and removes those for which it returns true.
    template <class Respond>
    void answer(Respond&& respond)
    {
        awake_ = false;
        std::size_t kept = 0;
        for (std::size_t i = 0; i < fetches_.size(); ++i) {
            if (respond(fetches_[i]))
                continue;
            if (kept != i)
                fetches_[kept] = std::move(fetches_[i]);
            ++kept;
        }
        fetches_.erase(fetches_.begin() + static_cast<std::ptrdiff_t>(kept), fetches_.end());
    }
    std::vector<ParkedFetch> take_all()
    {
        awake_ = false;
        return std::exchange(fetches_, {});
    }

private:
    std::vector<ParkedFetch> fetches_;  // Sorted by deadline.
    bool awake_{false};
};

}  // namespace odradek::kafka
