// The metrics that conditions and bounds can name. Each row defines a metric once: its meaning, how
// its values behave, its labels, and the parts of a scenario that it needs.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "model/base/catalog/vocabulary.h"
#include "model/scenario/conditions/needs.h"

namespace odradek::kafka {

enum class MetricKind : std::uint8_t {
    gauge,     // It rises and falls, so the statistics of a bound need samples.
    position,  // An offset, or the largest value so far. Without a window, its last value counts.
    counter,   // A window measures its increase.
    total,     // It only grows. A window samples it, but its `total` is the increase.
    latency,   // A distribution of durations.
    outage,    // The same, but zero if there was none.
};

// The values that a metric can have.
enum class MetricRange : std::uint8_t {
    count,
    duration,
    offset,  // Also -1.
    brokers,
    voters,
    broker_id,  // Also -1.
};

struct MetricRow {
    enum Trait : std::uint8_t {
        of_metadata = 1 << 0,        // It changes only with the controller's metadata.
        of_leadership = 1 << 1,      // It concerns leaders or ISRs, and no traffic changes it.
        of_each_partition = 1 << 2,  // Each partition has a value, and the metric is the smallest.
        for_bounds = 1 << 3,         // It has no current value, so a condition cannot use it.
    };

    std::string_view name;
    std::string_view doc;
    MetricKind kind{};
    MetricRange range{};
    std::span<std::string_view const> labels{};
    Need need{Need::nothing};
    unsigned traits{0};

    bool has(Trait trait) const { return (traits & trait) != 0; }
    bool has_label(std::string_view label) const;
    bool is_duration() const { return range == MetricRange::duration; }
    bool is_distribution() const
    {
        return kind == MetricKind::latency || kind == MetricKind::outage;
    }
};

std::span<MetricRow const> metric_rows();
MetricRow const* find_metric(std::string_view name);  // Null if there is none.
MetricRow const& metric_row(std::string_view name);   // The metric must exist.

// The names, for the parser and the schema.
std::vector<Word> const& known_metrics();
std::vector<Word> const& known_metric_labels();

}  // namespace odradek::kafka
