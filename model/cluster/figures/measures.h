// What a scenario expects of metrics: each bound with a window is measured in it, the others at the
// end.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "model/cluster/figures/measure.h"
#include "model/cluster/result.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class Measures {
public:
    // What there is to see of a bound's metric now: of a simulated cluster, or of a real one.
    using Read = std::function<Measure::Reading(MetricBound const&)>;

    explicit Measures(std::vector<MetricBound> bounds);

    // When somebody has to look, before the next event.
    std::optional<sim::Instant> next_look() const { return look_at_; }
    void look(sim::Instant time, Read const& read);
    // The run is over, and with it every window.
    void end(sim::Instant time, Read const& read);
    std::vector<ExpectationResult> judge(Read const& read) const;

private:
    std::vector<MetricBound> bounds_;
    std::vector<Measure> measures_;  // By bound; without a window never looked at.
    std::optional<sim::Instant> look_at_;
    sim::Instant end_{sim::Instant::never()};
};

// Whether the bound needs more than the metric's final value.
bool is_sampled(MetricBound const& bound);

}  // namespace odradek::kafka
