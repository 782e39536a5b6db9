#include "model/cluster/steps/script.h"

#include <utility>

#include "model/scenario/verbs.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

sim::TimelineStep timeline_step(Step const& step, Scenario const& scenario)
{
    sim::Instant const zero;
    sim::TimelineStep result;
    if (auto const* when = std::get_if<At>(&step.trigger))
        result.trigger = sim::TimelineStep::At{zero + when->at};
    else if (auto const* every = std::get_if<Every>(&step.trigger)) {
        sim::TimelineStep::Every trigger{every->every.distribution(), zero + every->from,
                                         zero + every->until.value_or(scenario.run.duration)};
        if (every->count)
            trigger.count_max = static_cast<std::uint64_t>(*every->count);
        result.trigger = trigger;
    } else if (auto const* condition = std::get_if<When>(&step.trigger))
        result.trigger = sim::TimelineStep::When{static_cast<std::uint64_t>(condition->count)};
    else {
        auto const& after = std::get<After>(step.trigger);
        auto const found = std::find_if(scenario.timeline.begin(), scenario.timeline.end(),
                                        [&](Step const& other) { return other.id == after.step; });
        result.trigger =
            sim::TimelineStep::After{static_cast<std::uint32_t>(found - scenario.timeline.begin()),
                                     after.delay.distribution()};
    }
    if (step.action.lasts)
        result.lasts = step.action.lasts->distribution();
    result.open_end = verb_row(step.action.verb).ends_by_itself();
    return result;
}

sim::TimelineStep timeline_step(Fault const& fault, Chaos const& chaos, sim::Instant end)
{
    sim::Instant const zero;
    sim::TimelineStep result;
    if (fault.action.lasts)
        result.lasts = fault.action.lasts->distribution();
    std::uint64_t const max_count =
        fault.limit ? static_cast<std::uint64_t>(*fault.limit) : std::uint64_t{UINT64_MAX};
    if (fault.when) {
        result.trigger = sim::TimelineStep::When{max_count};
        return result;
    }
    sim::TimelineStep::Every trigger{fault.every.distribution(), zero + chaos.from,
                                     std::min(zero + chaos.until, end)};
    trigger.gap_first = true;
    trigger.count_max = max_count;
    result.trigger = trigger;
    return result;
}

}  // namespace

Script::Script(std::shared_ptr<Scenario const> scenario) : scenario_(std::move(scenario))
{
    std::vector<sim::TimelineStep> steps;
    for (Step const& step : scenario_->timeline)
        steps.push_back(timeline_step(step, *scenario_));
    if (scenario_->chaos)
        for (Fault const& fault : scenario_->chaos->faults) {
            steps.push_back(
                timeline_step(fault, *scenario_->chaos, sim::Instant{} + scenario_->run.duration));
            ++faults_;
        }
    timeline_ = sim::Timeline(std::move(steps));
}

Action const& Script::action(std::uint32_t step) const
{
    return step >= first_added() ? added_[step - first_added()]->action
           : is_chaos(step)      ? scenario_->chaos->faults[step - first_fault()].action
                                 : scenario_->timeline[step].action;
}

std::uint32_t Script::lengthen(std::shared_ptr<Scenario const> const& extended, sim::Agenda& agenda,
                               sim::Chance& chance)
{
    auto const first = static_cast<std::uint32_t>(first_added() + added_.size());
    std::size_t const before = first_fault() + added_.size();
    ENSURE(before <= extended->timeline.size(), "an extended timeline contains all existing steps");
    for (std::size_t i = before; i < extended->timeline.size(); ++i) {
        sim::TimelineStep result = timeline_step(extended->timeline[i], *extended);
        // The scenario's step numbers omit the chaos faults, which precede the added steps here.
        if (auto* const after = std::get_if<sim::TimelineStep::After>(&result.trigger);
            after != nullptr && after->step >= first_fault())
            after->step += faults_;
        added_.push_back(std::make_shared<Step const>(extended->timeline[i]));
        timeline_.add(agenda, chance, std::move(result));
    }
    return first;
}

void Script::condition_met(sim::Agenda& agenda, std::uint32_t step, TriggerSource source,
                           sim::Duration delay)
{
    sources_[step] = source;
    timeline_.condition_met(agenda, step, delay);
}

TriggerSource Script::source(std::uint32_t step) const
{
    auto const found = sources_.find(step);
    return found == sources_.end() ? TriggerSource{} : found->second;
}

}  // namespace odradek::kafka
