// What was counted lately, in samples of one window each, as Kafka's metrics keep it: the oldest is
// begun anew when a window is over. Times are of the wall clock, in whole milliseconds. Source:
// org.apache.kafka.common.metrics.stats.SampledStat.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

class SampledSum {
public:
    SampledSum(std::int32_t samples, sim::Duration window);

    bool empty() const { return samples_.empty(); }
    std::int64_t window_ms() const { return window_ms_; }

    void record(sim::Instant now, std::int64_t value);
    // All of it, and for how long it was counted. Forgets samples that are over.
    struct Measured {
        std::int64_t sum{0};
        std::int64_t elapsed_ms{0};
    };
    Measured measure(sim::Instant now);
    // So long nothing more may be counted until the rate is down to so many a second. Nothing: it
    // is no higher. What was before the first sample is taken for quiet windows, so that a burst
    // is allowed. Source: metrics.stats.Rate, QuotaUtils.throttleTime.
    sim::Duration time_over(sim::Instant now, std::int64_t per_second);

private:
    struct Sample {
        std::int64_t start_ms{0};
        std::int64_t last_ms{0};
        std::int64_t value{0};
    };

    std::int64_t samples_max_;
    std::int64_t window_ms_;
    std::vector<Sample> samples_;
    std::size_t current_{0};
};

}  // namespace odradek::kafka
