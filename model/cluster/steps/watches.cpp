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

void Watches::show(Observation const& fact, Names const& names)
{
    has_unchecked_event_ = true;
    for (Awaited& one : awaited_)
        one.condition.see(fact, names);
    for (Counted& one : counted_)
        if (!one.removed)
            one.condition.see(fact, names);
}

void Watches::see(WorldEvent const& event)
{
    has_unchecked_event_ = true;
    for (Awaited& one : awaited_)
        one.condition.see(event);
    for (Counted& one : counted_)
        if (!one.removed)
            one.condition.see(event);
}

void Watches::check(sim::Agenda& agenda, Script& script, std::optional<NodeId> there,
                    MetricSource const& metrics)
{
    if (is_quiet())
        return;
    has_unchecked_event_ = false;
    sim::Instant const now = agenda.now();
    for (auto& [step, condition] : awaited_) {
        if (script.timeline().waits_for_condition(step) && condition.became_true(now, metrics))
            script.condition_met(agenda, step, {there, condition.requester()});
        std::optional<sim::Instant> const due = condition.due();
        if (!due || *due <= now || due == recheck_at_)
            continue;
        recheck_at_ = due;
        schedule(agenda, *due, TickKind::recheck);
    }
    look(now, metrics);
}

void Watches::look(sim::Instant time, MetricSource const& metrics)
{
    look_at_ = std::nullopt;
    for (Counted& one : counted_)
        if (!one.removed)
            sample_condition(one, time, metrics);
}

void Watches::sample_condition(Counted& one, sim::Instant time, MetricSource const& metrics)
{
    if (one.condition.became_true(time, metrics))
        ++one.seen;
    std::optional<sim::Instant> const due = one.condition.due();
    if (due && *due > time && (!look_at_ || *due < *look_at_))
        look_at_ = due;
}

}  // namespace odradek::kafka
