#include "model/cluster/steps/conditions.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/wire.h"
#include "model/cluster/figures/measures.h"

namespace odradek::kafka {

namespace {

bool compare(std::int64_t value, Comparison op, std::int64_t bound)
{
    switch (op) {
    case Comparison::less:
        return value < bound;
    case Comparison::less_equal:
        return value <= bound;
    case Comparison::equal:
        return value == bound;
    case Comparison::not_equal:
        return value != bound;
    case Comparison::greater_equal:
        return value >= bound;
    case Comparison::greater:
        return value > bound;
    }
    return false;
}

// Is something in it that has to be not so?
bool has_negation(Condition const& condition)
{
    if (auto const* all = std::get_if<AllOf>(&condition.is))
        return std::any_of(all->of.begin(), all->of.end(), has_negation);
    if (auto const* any = std::get_if<AnyOf>(&condition.is))
        return std::any_of(any->of.begin(), any->of.end(), has_negation);
    return std::holds_alternative<NoneOf>(condition.is);
}

}  // namespace

ConditionState::ConditionState(Condition const& condition) : condition_(&condition)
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
        events.push_back({Occurrence(*event), leaves_.size()});
        leaves_.emplace_back();
    } else if (auto const* metric = std::get_if<MetricCondition>(&condition.is)) {
        leaves_.push_back({metric, 0, std::nullopt, is_metadata_gauge(metric->metric)});
    } else if (auto const* all = std::get_if<AllOf>(&condition.is))
        for (Condition const& inner : all->of)
            collect(inner, events);
    else if (auto const* any = std::get_if<AnyOf>(&condition.is))
        for (Condition const& inner : any->of)
            collect(inner, events);
    else
        for (Condition const& inner : std::get<NoneOf>(condition.is).of)
            collect(inner, events);
}

void ConditionState::count(Event const& event)
{
    ++leaves_[event.leaf].seen;
    has_new_event_ = true;
}

void ConditionState::see(Observation const& fact, Names const& names)
{
    for (Event const& event : *events_)
        if (event.is.is(fact, names)) {
            count(event);
            if (auto const* const request = get_if<ExternalRequest>(&fact))
                requester_ = request->client;
            else if (auto const* const call = get_if<ServiceRequest>(&fact))
                requester_ = call->client;
        }
}

void ConditionState::see(WorldEvent const& happened)
{
    for (Event const& event : *events_)
        if (event.is.is(happened))
            count(event);
}

bool ConditionState::evaluate(Condition const& condition, std::size_t& leaf, sim::Instant now,
                              MetricSource const& metrics)
{
    if (auto const* event = std::get_if<EventCondition>(&condition.is))
        return leaves_[leaf++].seen >= event->count;
    if (std::holds_alternative<MetricCondition>(condition.is)) {
        Leaf& state = leaves_[leaf++];
        if (!state.of_metadata || metrics.metadata == 0 || state.metadata != metrics.metadata)
            state.value = metrics.value(*state.metric);
        state.metadata = metrics.metadata;
        std::optional<std::int64_t> const& value = state.value;
        if (!value || !compare(*value, state.metric->op, state.metric->value.value)) {
            state.since = std::nullopt;
            return false;
        }
        if (!state.since)
            state.since = now;
        return now - *state.since >= state.metric->holds;
    }
    // Every part is looked at, even when the answer is known: each keeps its own time.
    auto const count_true = [&](std::vector<Condition> const& of) {
        std::size_t n = 0;
        for (Condition const& inner : of)
            if (evaluate(inner, leaf, now, metrics))
                ++n;
        return n;
    };
    if (auto const* all = std::get_if<AllOf>(&condition.is))
        return count_true(all->of) == all->of.size();
    if (auto const* any = std::get_if<AnyOf>(&condition.is))
        return count_true(any->of) > 0;
    return count_true(std::get<NoneOf>(condition.is).of) == 0;
}

bool ConditionState::holds(sim::Instant now, MetricSource const& metrics)
{
    std::size_t leaf = 0;
    return evaluate(*condition_, leaf, now, metrics);
}

std::optional<sim::Instant> ConditionState::due() const
{
    std::optional<sim::Instant> next;
    for (Leaf const& leaf : leaves_)
        if (leaf.metric != nullptr && leaf.since && leaf.metric->holds > sim::Duration{}) {
            sim::Instant const at = *leaf.since + leaf.metric->holds;
            if (!next || at < *next)
                next = at;
        }
    return next;
}

bool ConditionState::became_true(sim::Instant now, MetricSource const& metrics)
{
    if (waits_for_event_ && !std::exchange(has_new_event_, false))
        return false;
    bool const is = holds(now, metrics);
    bool const became = is && !was_true_;
    was_true_ = is;
    if (became && only_events_) {
        // The same number of events again makes it true again.
        for (Leaf& leaf : leaves_)
            leaf.seen = 0;
        was_true_ = false;
    }
    return became;
}

}  // namespace odradek::kafka
