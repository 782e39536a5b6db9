#include "model/cluster/figures/measures.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/figures/metrics.h"
#include "model/scenario/conditions/metric_table.h"

namespace odradek::kafka {

namespace {

std::string quantity_text(std::int64_t value, Quantity::Unit unit)
{
    return unit == Quantity::Unit::duration ? to_string(sim::Duration{value})
                                            : std::to_string(value);
}

// Whether the metric is cumulative, so that a window measures its increase.
bool is_count(MetricBound const& bound)
{
    MetricRow const& row = metric_row(bound.metric);
    return row.kind == MetricKind::counter || row.is_distribution();
}

// Without a window, most statistics of a gauge need samples from the whole run.
bool needs_samples(MetricBound const& bound, Statistic statistic)
{
    bool const is_gauge = metric_row(bound.metric).kind == MetricKind::gauge;
    return bound.window ||
           (is_gauge && statistic != Statistic::last && statistic != Statistic::total);
}

}  // namespace

bool is_sampled(MetricBound const& bound)
{
    return std::any_of(bound.bounds.begin(), bound.bounds.end(),
                       [&](Bound const& limit) { return needs_samples(bound, limit.of); });
}

Measures::Measures(std::vector<MetricBound> bounds) : bounds_(std::move(bounds))
{
    for (MetricBound const& bound : bounds_) {
        auto const [from, until] =
            bound.window.value_or(std::pair{sim::Duration{}, sim::Duration{INT64_MAX}});
        sim::Instant const zero;
        measures_.emplace_back(zero + from, zero + until, is_count(bound));
        if (is_sampled(bound) && (!next_sample_ || zero + from < *next_sample_))
            next_sample_ = zero + from;
    }
}

void Measures::look(sim::Instant time, Read const& read)
{
    next_sample_ = std::nullopt;
    for (std::size_t i = 0; i < measures_.size(); ++i) {
        MetricBound const& bound = bounds_[i];
        if (!is_sampled(bound))
            continue;
        if (measures_[i].next() && *measures_[i].next() <= time)
            measures_[i].look(time, read(bound));
        std::optional<sim::Instant> const next = measures_[i].next();
        if (next && (!next_sample_ || *next < *next_sample_))
            next_sample_ = next;
    }
}

void Measures::follow_metadata(Read const& read)
{
    for (std::size_t i = 0; i < measures_.size(); ++i)
        if (measures_[i].is_open() && metric_row(bounds_[i].metric).has(MetricRow::of_metadata))
            if (std::optional<std::int64_t> const value = read(bounds_[i]).value)
                measures_[i].include_in_range(*value);
}

// The end of the run truncates any open window.
void Measures::end(sim::Instant time, Read const& read)
{
    end_ = time;
    for (std::size_t i = 0; i < measures_.size(); ++i)
        if (is_sampled(bounds_[i]) && measures_[i].next())
            measures_[i].look(time, read(bounds_[i]));
}

Findings Measures::judge(Read const& read) const
{
    Findings results;
    for (std::size_t i = 0; i < measures_.size(); ++i) {
        MetricBound const& bound = bounds_[i];
        Measure::Reading const at_end = bound.window ? Measure::Reading{} : read(bound);
        Measure const& measure = measures_[i];
        LatencyHistogram const latency = bound.window ? measure.latency() : at_end.latency;
        for (Bound const& limit : bound.bounds) {
            std::optional<std::int64_t> value =
                is_latency(bound)                ? latency_statistic(latency, limit.of)
                : needs_samples(bound, limit.of) ? measure.value(limit.of)
                                                 : at_end.value;
            if (bound.window && limit.of == Statistic::total &&
                metric_row(bound.metric).kind == MetricKind::total)
                value = measure.increase();
            if (!value && is_outage(bound))
                value = 0;
            Quantity::Unit const unit = limit.max   ? limit.max->unit
                                        : limit.min ? limit.min->unit
                                                    : Quantity::Unit::count;
            Finding result = Finding::expectation(Finding::Source::bound, {}, false, {});
            result.name = fmt::format("{} {}", bound.metric, to_string(limit.of));
            if (limit.min)
                result.name += " >= " + quantity_text(limit.min->value, unit);
            if (limit.max)
                result.name += " <= " + quantity_text(limit.max->value, unit);
            if (bound.window)
                result.name += fmt::format(" from {} to {}", sim::to_string(bound.window->first),
                                           sim::to_string(bound.window->second));
            bool is_met = value && (!limit.min || *value >= limit.min->value) &&
                          (!limit.max || *value <= limit.max->value);
            result.what = value ? fmt::format("measured {}", quantity_text(*value, unit))
                                : "nothing was measured";
            bool const too_late = bound.window && sim::Instant{} + bound.window->first >= end_;
            bool const had_subject =
                bound.window ? measure.had_subject() : at_end.subjects.started != 0;
            if (too_late ? value.has_value() : is_met && value == 0 && !had_subject) {
                is_met = result.is_vacuous = true;
                result.what = too_late ? "the run ended before the window"
                                       : "no matching client or partition was active";
            } else if (value)
                result.measured = Quantity{unit, *value};
            result.bound = i;
            result.limit = static_cast<std::size_t>(&limit - bound.bounds.data());
            if (is_met)
                result.kind = FindingKind::met;
            results.push_back(std::move(result));
        }
    }
    return results;
}

}  // namespace odradek::kafka
