#include "model/kafka/replica/sampled_sum.h"

#include <algorithm>
#include <limits>

#include "sim/wide.h"

namespace odradek::kafka {

namespace {

std::int64_t milliseconds_of(sim::Instant instant)
{
    return (instant - sim::Instant{}).ns / 1'000'000;
}

}  // namespace

SampledSum::SampledSum(std::int32_t samples, sim::Duration window)
    : samples_max_(std::max(samples, 1)),
      window_ms_(std::max<std::int64_t>(window.ns / 1'000'000, 1))
{
}

// Keeps one extra sample, because the oldest may overlap the start of the measured period.
void SampledSum::record(sim::Instant now, std::int64_t value)
{
    std::int64_t const ms = milliseconds_of(now);
    if (samples_.empty())
        samples_.push_back({ms, ms, 0});
    if (ms - samples_[current_].start_ms >= window_ms_) {
        current_ = (current_ + 1) % static_cast<std::size_t>(samples_max_ + 1);
        if (current_ == samples_.size())
            samples_.push_back({});
        samples_[current_] = {ms, ms, 0};
    }
    samples_[current_].value += value;
    samples_[current_].last_ms = ms;
}

SampledSum::Measured SampledSum::measure(sim::Instant now)
{
    std::int64_t const ms = milliseconds_of(now);
    std::int64_t oldest = ms;
    Measured measured;
    for (Sample& sample : samples_) {
        if (ms - sample.last_ms >= samples_max_ * window_ms_)
            sample = {ms, ms, 0};
        measured.sum += sample.value;
        oldest = std::min(oldest, sample.start_ms);
    }
    measured.elapsed_ms = ms - oldest;
    return measured;
}

sim::Duration SampledSum::time_over(sim::Instant now, std::int64_t per_second)
{
    using sim::Wide;
    auto [sum, elapsed_ms] = measure(now);
    std::int64_t const idle_windows = samples_max_ - 1 - elapsed_ms / window_ms_;
    elapsed_ms += std::max<std::int64_t>(idle_windows, 0) * window_ms_;
    Wide const total = Wide{sum} * 1'000;
    if (total <= Wide{per_second} * elapsed_ms)
        return {};
    constexpr Wide max_ms = std::numeric_limits<std::int32_t>::max();  // An int in Kafka.
    Wide const throttle_ms = (total + per_second / 2) / per_second - elapsed_ms;
    return sim::Duration{1'000'000} * static_cast<std::int64_t>(std::min(throttle_ms, max_ms));
}

}  // namespace odradek::kafka
