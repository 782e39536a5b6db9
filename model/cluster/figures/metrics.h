// Figures of a cluster at one moment, by the names that a scenario has for them: for conditions,
// and for what it expects.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "model/cluster/figures/figures.h"
#include "model/cluster/figures/measure.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

// True if the label is absent or has this value.
bool names_it(Labels const& labels, std::string_view label, std::string const& value);
std::string const& workload_name_of(std::uint32_t client, Situation const& cluster);
// The records that were pending whenever this producer was killed or closed.
std::uint64_t abandoned_records(NodeId node, Situation const& cluster);

// Nothing when there is none yet.
std::optional<std::int64_t> metric_value(std::string_view metric, Labels const& labels,
                                         Situation const& cluster, Figures const& figures);
// How far readers are behind the leaders' high watermarks, over the partitions that the labels
// name.
// With `groups`, a partition that no running member reads counts from its committed offset.
std::optional<std::int64_t> consumer_lag(Labels const& labels, Situation const& cluster,
                                         GroupFigures const* groups = nullptr);

// "group.records.repeated" and the like, of the groups that the labels name, all together; of times
// the longest.
std::optional<std::int64_t> group_metric(std::string_view metric, Labels const& labels,
                                         std::vector<GroupResult> const& groups);

// Is it the time that something took? Then a bound is about statistics of its values.
bool is_latency(MetricBound const& bound);
// Is it about something that is best not to happen? Then it took no time if it did not.
bool is_outage(MetricBound const& bound);
// Does somebody ask how old records are when consumers get them?
bool measures_reading(Scenario const& scenario);
Measure::Reading reading(MetricBound const& bound, Situation const& cluster,
                         Figures const& figures);
// At the end of the run, the outcome of pending records is unknown too.
Measure::Reading final_reading(MetricBound const& bound, Situation const& cluster,
                               Figures const& figures, std::vector<ClientResult> const& clients);
Measure::Subjects subjects_of(MetricBound const& bound, Situation const& cluster,
                              Figures const& figures);
std::optional<std::int64_t> latency_statistic(LatencyHistogram const& latency, Statistic statistic);

}  // namespace odradek::kafka
