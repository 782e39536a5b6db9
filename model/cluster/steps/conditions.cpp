#include "model/cluster/steps/conditions.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/wire.h"
#include "model/cluster/steps/derived_events.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/properties/condition_parts.h"

namespace odradek::kafka {

namespace {

// Is something in it that has to be not so?
bool has_negation(Condition const& condition)
{
    return std::holds_alternative<NoneOf>(condition.is) ||
           std::ranges::any_of(condition_operands(condition), has_negation);
}

}  // namespace

ConditionState::ConditionState(Condition const& condition, Truth without_value)
    : condition_(&condition), without_value_(without_value)
{
    std::vector<Event> events;
    collect(condition, events);
    only_events_ = events.size() == leaves_.size();
    events_ = std::make_shared<std::vector<Event> const>(std::move(events));
    waits_for_event_ = only_events_ && !has_negation(condition) && !holds({}, {});
}

void ConditionState::collect(Condition const& condition, std::vector<Event>& events)
{
    if (auto const* event = std::get_if<EventCondition>(&condition.is)) {
        events.push_back({EventMatcher(*event), leaves_.size()});
        leaves_.emplace_back();
    } else if (auto const* metric = std::get_if<MetricCondition>(&condition.is)) {
        leaves_.push_back(
            {metric, 0, std::nullopt, metric_row(metric->metric).has(MetricRow::of_metadata)});
    }
    for (Condition const& operand : condition_operands(condition))
        collect(operand, events);
}

void ConditionState::mark_kinds(std::vector<bool>& kinds) const
{
    for (Event const& event : *events_) {
        kinds.resize(std::max<std::size_t>(kinds.size(), event.is.kind() + 1));
        kinds[event.is.kind()] = true;
    }
}

void ConditionState::see(Observation const& fact, Names const& names)
{
    bool has_matched = false;
    for (Event const& event : *events_)
        if (event.is.kind() == fact.index() && event.is.matches(fact, names)) {
            ++leaves_[event.leaf].seen;
            ++leaves_[event.leaf].total;
            has_matched = true;
        }
    if (!has_matched)
        return;
    location_ = location_of(fact);
    if (auto const* const request = get_if<ExternalRequest>(&fact))
        requester_ = request->client;
    else if (auto const* const call = get_if<ServiceRequest>(&fact))
        requester_ = call->client;
    if (waits_for_event_ && holds({}, {})) {
        ++pending_;
        reset_events();
    }
}

// The same number of events again makes the condition true again.
void ConditionState::reset_events()
{
    for (Leaf& leaf : leaves_)
        leaf.seen = 0;
}

auto ConditionState::evaluate(Condition const& condition, std::size_t& leaf, sim::Instant now,
                              MetricSource const& metrics) -> Truth
{
    auto const truth_of = [](bool is_true) { return is_true ? Truth::yes : Truth::no; };
    if (auto const* event = std::get_if<EventCondition>(&condition.is))
        return truth_of(leaves_[leaf++].seen >= event->count);
    if (std::holds_alternative<MetricCondition>(condition.is)) {
        Leaf& state = leaves_[leaf++];
        if (!state.of_metadata || metrics.metadata == 0 || state.metadata != metrics.metadata)
            state.value = metrics.value(*state.metric);
        state.metadata = metrics.metadata;
        std::optional<std::int64_t> const& value = state.value;
        if (!value || !compare_metric(*value, *state.metric)) {
            state.since = std::nullopt;
            return value ? Truth::no : without_value_;
        }
        if (!state.since)
            state.since = now;
        return truth_of(now - *state.since >= state.metric->holds);
    }
    // Every part is looked at, even when the answer is known: each keeps its own time.
    Truth lowest = Truth::yes;
    Truth highest = Truth::no;
    for (Condition const& operand : condition_operands(condition)) {
        Truth const truth = evaluate(operand, leaf, now, metrics);
        lowest = std::min(lowest, truth);
        highest = std::max(highest, truth);
    }
    if (std::holds_alternative<AllOf>(condition.is))
        return lowest;
    if (std::holds_alternative<AnyOf>(condition.is) || highest == Truth::unknown)
        return highest;
    return truth_of(highest == Truth::no);
}

bool ConditionState::holds(sim::Instant now, MetricSource const& metrics)
{
    std::size_t leaf = 0;
    return evaluate(*condition_, leaf, now, metrics) == Truth::yes;
}

std::optional<sim::Instant> ConditionState::due_after(sim::Instant time) const
{
    std::optional<sim::Instant> next;
    for (Leaf const& leaf : leaves_)
        if (leaf.metric != nullptr && leaf.since) {
            sim::Instant const at = *leaf.since + leaf.metric->holds;
            if (at > time && (!next || at < *next))
                next = at;
        }
    return next;
}

std::optional<sim::Instant> ConditionState::becomes_true_at(sim::Instant time,
                                                            MetricSource const& metrics) const
{
    ConditionState future = *this;
    for (auto due = future.due_after(time); due; due = future.due_after(*due))
        if (future.became_true(*due, metrics))
            return due;
    return std::nullopt;
}

std::int64_t ConditionState::times_became_true(sim::Instant now, MetricSource const& metrics)
{
    if (waits_for_event_)
        return std::exchange(pending_, 0);
    bool const is = holds(now, metrics);
    bool const became = is && !was_true_;
    was_true_ = is;
    if (became && only_events_) {
        reset_events();
        was_true_ = false;
    }
    return became ? 1 : 0;
}

}  // namespace odradek::kafka
