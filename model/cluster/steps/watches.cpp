#include "model/cluster/steps/watches.h"

#include <utility>

#include "model/cluster/ticks.h"

namespace odradek::kafka {

void Watches::await(std::uint32_t step, Condition const& condition)
{
    awaited_.push_back({step, ConditionState{condition}});
    awaited_.back().condition.mark_kinds(kinds_);
    only_events_ = false;  // The next check must consider earlier events too.
}

void Watches::count(Condition const& condition)
{
    counted_.push_back({ConditionState{condition}});
    counted_.back().condition.mark_kinds(kinds_);
    only_events_ = only_events_ && counted_.back().condition.waits_for_event();
}

void Watches::count(Condition const& condition, sim::Instant now, MetricSource const& metrics)
{
    count(condition);
    sample_condition(counted_.back(), now, metrics);
}

void Watches::remove(std::size_t number)
{
    counted_[number].removed = true;
    while (!counted_.empty() && counted_.back().removed)
        counted_.pop_back();
}

void Watches::update_conditions(Observation const& observation, Names const& names)
{
    has_unchecked_event_ = true;
    for (Awaited& watch : awaited_)
        watch.condition.see(observation, names);
    for (Counted& watch : counted_)
        if (!watch.removed)
            watch.condition.see(observation, names);
}

void Watches::check(sim::Agenda& agenda, Script& script, TriggerOrigin const& origin,
                    MetricSource const& metrics)
{
    if (is_quiet())
        return;
    has_unchecked_event_ = false;
    sim::Instant const now = agenda.now();
    for (auto& [step, condition] : awaited_) {
        if (script.timeline().waits_for_condition(step) && condition.became_true(now, metrics))
            script.condition_met(agenda, step, origin.of(condition));
        std::optional<sim::Instant> const due = condition.due_after(now);
        if (!due || due == recheck_at_)
            continue;
        recheck_at_ = due;
        schedule(agenda, *due, TickKind::recheck);
    }
    sample(now, metrics);
}

void Watches::sample(sim::Instant time, MetricSource const& metrics)
{
    next_sample_ = std::nullopt;
    for (Counted& watch : counted_)
        if (!watch.removed)
            sample_condition(watch, time, metrics);
}

void Watches::sample_condition(Counted& watch, sim::Instant time, MetricSource const& metrics)
{
    watch.seen += static_cast<std::uint64_t>(watch.condition.times_became_true(time, metrics));
    std::optional<sim::Instant> const due = watch.condition.due_after(time);
    if (due && (!next_sample_ || *due < *next_sample_))
        next_sample_ = due;
}

}  // namespace odradek::kafka
