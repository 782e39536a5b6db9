// Looks up the current value of a metric by its scenario name, for conditions and expectations.
#pragma once

#include <cstdint>
#include <functional>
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

// Returns nullopt if the metric has no value yet.
std::optional<std::int64_t> metric_value(std::string_view metric, Labels const& labels,
                                         Situation const& cluster, Figures const& figures);
// For a metric with MetricRow::of_each_partition. A partition without a value is omitted.
void for_each_partition_value(std::string_view metric, Labels const& labels,
                              Situation const& cluster,
                              std::function<void(TopicPartition, std::int64_t)> const& visit);
enum class LagOrigin : std::uint8_t { position, first_unprocessed };
// How far readers are behind the leaders' high watermarks, over the partitions that the labels
// name.
// A group's partition that no running member reads counts from its committed offset.
std::optional<std::int64_t> consumer_lag(Labels const& labels, Situation const& cluster,
                                         GroupFigures const& groups,
                                         LagOrigin origin = LagOrigin::position);

// A metric such as "group.records.repeated" over the groups that match the labels: the sum for a
// count, or the maximum for a duration.
std::optional<std::int64_t> group_metric(std::string_view metric, Labels const& labels,
                                         std::vector<GroupResult> const& groups);

// Whether the metric is a distribution of durations, so that bounds apply to its statistics.
bool is_latency(MetricBound const& bound);
// Whether the metric measures outages. Its value is zero if none occurred.
bool is_outage(MetricBound const& bound);
// Whether the scenario needs the end-to-end latency of records.
bool measures_reading(Scenario const& scenario);
// The current value, or the latencies so far, of the bound's metric.
Measure::Reading reading(MetricBound const& bound, Situation const& cluster,
                         Figures const& figures);
// Like reading(), for the end of the run: the outcome of pending records then counts as unknown.
Measure::Reading final_reading(MetricBound const& bound, Situation const& cluster,
                               Figures const& figures, std::vector<ClientResult> const& clients);
// Counts the topics that have, or may have had, a partition which the labels select.
Measure::Subjects selected_topics(Labels const& labels, Situation const& cluster);
// Counts the clients or topics that the bound's labels have selected so far.
Measure::Subjects subjects_of(MetricBound const& bound, Situation const& cluster,
                              Figures const& figures);
std::optional<std::int64_t> latency_statistic(LatencyHistogram const& latency, Statistic statistic);

}  // namespace odradek::kafka
