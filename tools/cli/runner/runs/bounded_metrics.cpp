#include "tools/cli/runner/runs/bounded_metrics.h"

#include <fmt/format.h>

#include "model/scenario/units.h"

namespace odradek::cli {

static std::string bounded_metric_name(kafka::MetricBound const& bound, kafka::Statistic statistic)
{
    std::string name = fmt::format("{} {}", bound.metric, to_string(statistic));
    if (!bound.workload.empty())
        name += " workload=" + bound.workload;
    for (auto const& [label, value] : bound.labels)
        name += fmt::format(" {}={}", label, value);
    if (bound.window)
        name += fmt::format(" {}..{}", kafka::duration_text(bound.window->first),
                            kafka::duration_text(bound.window->second));
    return name;
}

std::vector<BoundedMetric> bounded_metrics(kafka::Scenario const& scenario,
                                           kafka::RunResult const& result)
{
    std::vector<BoundedMetric> all;
    for (kafka::Finding const& finding : result.findings) {
        if (!finding.bound || !finding.measured)
            continue;
        kafka::MetricBound const& bound = scenario.expect.metrics.at(*finding.bound);
        kafka::Bound const& limit = bound.bounds.at(finding.limit);
        all.push_back({bounded_metric_name(bound, limit.of), *finding.measured, !limit.max});
    }
    return all;
}

}  // namespace odradek::cli
