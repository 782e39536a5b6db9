#include "tools/cli/report/explanation/decisive_times.h"

#include <algorithm>

namespace odradek::cli {

DecisiveTimes evidence_times(kafka::Finding const& violation)
{
    DecisiveTimes times{violation.time};
    for (kafka::check::Moment const& moment : violation.evidence)
        times.insert(moment.time);
    return times;
}

DecisiveTimes decisive_times(DecisiveTimes evidence, sim::Instant end)
{
    evidence.erase(evidence.lower_bound(end), evidence.end());
    return evidence.empty() ? DecisiveTimes{end} : evidence;
}

std::int64_t weighted_distance(DecisiveTimes const& times, sim::Instant from, sim::Instant to)
{
    constexpr std::int64_t weight_after = 3;
    constexpr std::int64_t farthest = INT64_MAX / 8;  // Callers add distances.
    std::int64_t distance = farthest;
    auto const next = times.lower_bound(from);
    if (next != times.end())
        distance = std::clamp<std::int64_t>((*next - to).ns, 0, farthest);
    if (next != times.begin())
        distance =
            std::min(distance, weight_after * std::min((from - *std::prev(next)).ns, farthest));
    return distance;
}

}  // namespace odradek::cli
