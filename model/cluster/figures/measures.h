// Evaluates a scenario's metric bounds, each over its window or else at the end of the run.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/figures/measure.h"
#include "model/cluster/result.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class Measures {
public:
    // Reads the current value of a bound's metric from a simulated or real cluster.
    using Read = std::function<Measure::Reading(MetricBound const&)>;

    explicit Measures(std::vector<MetricBound> bounds);

    // The time of the next sample. Call look() before processing any later event.
    std::optional<sim::Instant> next_look() const { return next_sample_; }
    void look(sim::Instant time, Read const& read);
    // Call it when the metadata has changed, because the new state may end before the next sample.
    void follow_metadata(Read const& read);
    // Closes all windows at the end of the run.
    void end(sim::Instant time, Read const& read);
    Findings judge(Read const& read) const;

private:
    std::vector<MetricBound> bounds_;
    std::vector<Measure> measures_;  // By bound; used only if is_sampled().
    std::optional<sim::Instant> next_sample_;
    sim::Instant end_{sim::Instant::never()};
};

// Whether the bound needs more than the metric's final value.
bool is_sampled(MetricBound const& bound);

}  // namespace odradek::kafka
