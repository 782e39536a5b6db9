#include "model/serving/application/flows/failure_rate.h"

#include <algorithm>

namespace odradek::kafka::serving {

void FailureRateTracker::add(InputResult const& input, Period period)
{
    if (period == Period::recovery) {
        recovery_.push_back(&input);
    } else if (period == Period::healthy) {
        if (last_period_ != period)
            baselines_.push_back(baselines_.empty() ? Sample{} : baselines_.back());
        ++baselines_.back().inputs;
        baselines_.back().failures += input.has_succeeded() ? 0 : 1;
    }
    last_period_ = period;
    if (!input.has_succeeded())
        successes_since_failure_ = 0;
    else if (successes_since_failure_)
        ++*successes_since_failure_;
}

std::span<InputResult const* const> FailureRateTracker::late_inputs() const
{
    return std::span{recovery_}.subspan(recovery_.size() / 2);
}

FailureRateTracker::Sample FailureRateTracker::late_sample() const
{
    auto const late = late_inputs();
    return {std::ssize(late),
            std::ssize(late) - std::ranges::count_if(late, &InputResult::has_succeeded)};
}

// A two-proportion z-test. The failure rate must also have doubled.
bool FailureRateTracker::exceeds_a_baseline(std::int64_t min_z_score_squared) const
{
    // Our choice: the normal approximation of the test is poor for a smaller sample.
    constexpr std::int64_t min_inputs = 10;
    Sample const late = late_sample();
    return std::ranges::any_of(baselines_, [&](Sample const& early) {
        Sample const both{early.inputs + late.inputs, early.failures + late.failures};
        std::int64_t const rise = late.per_mille() - early.per_mille();
        return early.inputs >= min_inputs && rise > early.per_mille() &&
               rise * rise * (early.inputs * late.inputs / both.inputs) >=
                   min_z_score_squared * both.per_mille() * (1000 - both.per_mille());
    });
}

bool FailureRateTracker::began_without_failures() const
{
    return baselines_.empty() || baselines_.front().failures == 0;
}

// True if the latest run of successes has a probability below 1/n at the earlier failure rate.
bool FailureRateTracker::have_failures_stopped(std::int64_t one_in_n) const
{
    constexpr std::int64_t certain = 1'000'000'000;
    Sample before = late_sample();
    if (before.failures == 0)
        return true;
    before.inputs -= *successes_since_failure_;
    std::int64_t chance = certain;
    for (std::int64_t i = 0; i < *successes_since_failure_; ++i)
        chance = chance * (1000 - before.per_mille()) / 1000;
    return chance * one_in_n < certain;
}

bool FailureRateTracker::has_recent_failure() const
{
    // Our choice: a failure rate of 5 % has one failure in so many inputs.
    constexpr std::int64_t recent_inputs = 20;
    return successes_since_failure_.value_or(recent_inputs) < recent_inputs;
}

bool FailureRateTracker::may_have_increased() const
{
    // Our choices. A suspicion needs less evidence than the verdict of change(), and more to end.
    constexpr std::int64_t suspicious_z_squared = 4;  // Two standard deviations.
    constexpr std::int64_t cleared_one_in = 100'000;
    return !have_failures_stopped(cleared_one_in) &&
           (began_without_failures() || exceeds_a_baseline(suspicious_z_squared));
}

FailureRateTracker::Change FailureRateTracker::change() const
{
    // Our choices. About 3.5 standard deviations arise by chance in fewer than 1 of 3,000 tests.
    constexpr std::int64_t conclusive_z_squared = 12;
    constexpr std::int64_t stopped_one_in = 1000;
    constexpr std::int64_t min_failures = 10;
    if (late_sample().failures < min_failures || have_failures_stopped(stopped_one_in))
        return Change::none;
    return exceeds_a_baseline(conclusive_z_squared) ? Change::increased
           : began_without_failures()               ? Change::unknown
                                                    : Change::none;
}

}  // namespace odradek::kafka::serving
