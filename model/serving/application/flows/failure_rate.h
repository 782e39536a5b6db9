// Detects a program that recovers only in part, such as one with a broken connection in its pool. A
// program may always fail some inputs, so the failure rate after the faults end is compared with an
// earlier rate. input_history.h defines recovery inputs.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/serving/application/flows/input_history.h"

namespace odradek::kafka::serving {

// Tracks one sender's input results, added in order. The results must outlive this object.
class FailureRateTracker {
public:
    // An input is `disturbed` if a fault may have affected it.
    enum class Period : std::uint8_t { healthy, disturbed, recovery };
    enum class Change : std::uint8_t {
        none,
        unknown,  // Inputs keep failing, but the failure-free baseline is too small to compare.
        increased,
    };

    void add(InputResult const& input, Period period);

    Change change() const;
    bool has_recent_failure() const;
    bool may_have_increased() const;  // The result is open until more inputs arrive.
    // The second half of the recovery inputs. The first half may include the recovery itself.
    std::span<InputResult const* const> late_inputs() const;

private:
    struct Sample {
        std::int64_t inputs{0};
        std::int64_t failures{0};

        std::int64_t per_mille() const { return inputs == 0 ? 0 : 1000 * failures / inputs; }
    };

    Sample late_sample() const;
    bool exceeds_a_baseline(std::int64_t min_z_score_squared) const;
    bool began_without_failures() const;
    // Whether the latest streak of successes has a chance below 1 in n at the preceding failure
    // rate.
    bool have_failures_stopped(std::int64_t one_in_n) const;

    // One cumulative sample of fault-free inputs before each fault, because any fault may have done
    // the damage.
    std::vector<Sample> baselines_;
    Period last_period_{Period::disturbed};
    std::vector<InputResult const*> recovery_;
    std::optional<std::int64_t> successes_since_failure_;
};

}  // namespace odradek::kafka::serving
