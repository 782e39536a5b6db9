#include "model/cluster/steps/obligations.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/scenario/conditions/event_table.h"
#include "model/scenario/properties/condition_parts.h"

namespace odradek::kafka {

namespace {

std::vector<EventMatcher> matchers_of_events(Condition const& condition)
{
    std::vector<EventMatcher> matchers;
    for (Condition const* const leaf : condition_leaves(condition))
        if (auto const* const event = std::get_if<EventCondition>(&leaf->is))
            matchers.emplace_back(*event);
    return matchers;
}

std::set<Labels> keys_of_observation(Observation const& observation, Names const& names,
                                     std::vector<EventMatcher> const& events,
                                     std::vector<std::string> const& fields)
{
    std::set<Labels> keys;
    for (EventMatcher const& event : events)
        if (event.kind() == observation.index() && event.matches(observation, names))
            keys.insert_range(event.keys(observation, names, fields));
    return keys;
}

// A metric that is restricted to another key has no value for this one.
MetricSource metrics_of_key(MetricSource const& metrics, Labels const& key)
{
    auto const value_of = [&metrics, &key](MetricCondition const& general) {
        MetricCondition comparison = general;
        for (auto const& [label, value] : key)
            if (comparison.labels.try_emplace(label, value).first->second != value)
                return std::optional<std::int64_t>{};
        return metrics.value(comparison);
    };
    return {value_of, metrics.metadata};
}

bool has_progress(ConditionState const& state)
{
    return std::ranges::any_of(state.leaves(), [](ConditionState::Leaf const& leaf) {
        return leaf.seen != 0 || (leaf.since && leaf.metric->holds.ns != 0);
    });
}

}  // namespace

Obligations::Obligations(Sometimes const& property)
    : property_(&property),
      key_fields_(match_key_fields(property.match)),
      trigger_events_(matchers_of_events(property.when)),
      follow_up_events_(matchers_of_events(property.follow_up.value())),
      fresh_trigger_(property.when, ConditionState::Truth::unknown),
      fresh_follow_up_(*property.follow_up, ConditionState::Truth::unknown),
      has_metrics_(!fresh_trigger_.waits_for_event() || !fresh_follow_up_.waits_for_event())
{
    if (key_fields_.empty())
        triggers_.emplace(Labels{}, fresh_trigger_);
}

// Adds only the values that the whole occurrence has in common, because `allow` selects by them.
Labels Obligations::subject_of(Observation const& observation, Names const& names, Labels key) const
{
    auto const* const event = std::get_if<EventCondition>(&property_->when.is);
    if (event == nullptr || event->count > 1)
        return key;
    for (char const* const name : {"topic", "partition", "group", "client"}) {
        EventField const* const field = find_event(event->event)->field(name);
        if (field == nullptr || field->values == nullptr)
            continue;
        std::vector<std::string> const values = field->values(observation, names);
        if (!values.empty() && std::ranges::count(values, values.front()) == std::ssize(values))
            key.try_emplace(name, values.front());
    }
    return key;
}

void Obligations::add(Labels const& key, Labels const& subject, std::int64_t times,
                      check::Moment now)
{
    for (; times > 0; --times) {
        std::vector<Waiting>& waiting = waiting_[key];
        if (waiting.empty() || has_progress(waiting.back().follow_up))
            waiting.push_back({fresh_follow_up_, {}});
        waiting.back().numbers.push_back(opened_);
        open_.emplace(opened_++,
                      Obligation{key, subject, now, now.time + property_->within.value()});
    }
}

bool Obligations::meets(Waiting& waiting, sim::Instant time, MetricSource const& metrics)
{
    if (!waiting.follow_up.became_true(time, metrics))
        return false;
    for (std::uint64_t const number : waiting.numbers)
        if (auto const found = open_.find(number);
            found != open_.end() && time <= found->second.deadline)
            open_.erase(found);
    return true;
}

// The follow-up comes first, so that an event does not meet the obligation that it opens.
void Obligations::see(Observation const& observation, Names const& names, check::Moment now)
{
    for (Labels const& key :
         keys_of_observation(observation, names, follow_up_events_, key_fields_)) {
        auto const found = waiting_.find(key);
        if (found == waiting_.end())
            continue;
        for (Waiting& waiting : found->second)
            waiting.follow_up.see(observation, names);
        if (fresh_follow_up_.waits_for_event())
            std::erase_if(found->second,
                          [&](Waiting& waiting) { return meets(waiting, now.time, {}); });
        if (found->second.empty())
            waiting_.erase(found);
    }
    for (Labels const& key :
         keys_of_observation(observation, names, trigger_events_, key_fields_)) {
        auto const trigger = triggers_.try_emplace(key, fresh_trigger_).first;
        trigger->second.see(observation, names);
        if (trigger->second.waits_for_event())
            add(key, subject_of(observation, names, key),
                trigger->second.times_became_true(now.time, {}), now);
        if (!key.empty() && !has_progress(trigger->second))
            triggers_.erase(trigger);
    }
}

void Obligations::check_metrics(MetricSource const& of_trigger, MetricSource const& of_follow_up,
                                check::Moment now)
{
    if (!fresh_trigger_.waits_for_event())
        for (auto& [key, trigger] : triggers_)
            add(key, key, trigger.times_became_true(now.time, of_trigger), now);
    if (fresh_follow_up_.waits_for_event())
        return;
    for (auto& [key, all] : waiting_) {
        MetricSource const metrics = metrics_of_key(of_follow_up, key);
        std::erase_if(all, [&](Waiting& waiting) { return meets(waiting, now.time, metrics); });
    }
    std::erase_if(waiting_, [](auto const& entry) { return entry.second.empty(); });
}

std::vector<Obligation> Obligations::take_missed(sim::Instant time)
{
    std::vector<Obligation> missed;
    for (; !open_.empty() && open_.begin()->second.deadline < time; open_.erase(open_.begin())) {
        auto const& [number, obligation] = *open_.begin();
        missed.push_back(obligation);
        auto const found = waiting_.find(obligation.key);
        if (found == waiting_.end())
            continue;
        std::erase_if(found->second,
                      [&](Waiting const& waiting) { return waiting.numbers.back() <= number; });
        if (found->second.empty())
            waiting_.erase(found);
    }
    return missed;
}

std::optional<sim::Instant> Obligations::next_check(sim::Instant time) const
{
    std::optional<sim::Instant> next;
    auto const consider = [&](std::optional<sim::Instant> at) {
        if (at)
            next = std::min(*at, next.value_or(*at));
    };
    if (!open_.empty())
        consider(open_.begin()->second.deadline + sim::Duration{1});
    if (!has_metrics_)
        return next;
    // A metric can change without an observation, so it is read once more at the deadline.
    if (!open_.empty() && time < open_.begin()->second.deadline)
        consider(open_.begin()->second.deadline);
    for (auto const& [key, trigger] : triggers_)
        consider(trigger.due_after(time));
    for (auto const& [key, all] : waiting_)
        for (Waiting const& waiting : all)
            consider(waiting.follow_up.due_after(time));
    return next;
}

std::optional<sim::Instant> Obligations::pending_trigger(sim::Instant time,
                                                         MetricSource const& of_trigger) const
{
    // Only a property without a key can have a metric in `when`.
    return key_fields_.empty() ? triggers_.at({}).becomes_true_at(time, of_trigger) : std::nullopt;
}

}  // namespace odradek::kafka
