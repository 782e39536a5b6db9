#include "model/cluster/steps/script.h"

#include <utility>

#include "model/scenario/verbs.h"

namespace odradek::kafka {

namespace {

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

sim::TimelineStep Script::schedule_of(Step const& step) const
{
    sim::Instant const zero;
    sim::TimelineStep result;
    if (auto const* when = std::get_if<At>(&step.trigger))
        result.trigger = sim::TimelineStep::At{zero + when->at};
    else if (auto const* every = std::get_if<Every>(&step.trigger)) {
        sim::TimelineStep::Every trigger{every->every.distribution(), zero + every->from,
                                         zero + every->until.value_or(scenario_->run.duration)};
        if (every->count)
            trigger.count_max = static_cast<std::uint64_t>(*every->count);
        result.trigger = trigger;
    } else if (auto const* condition = std::get_if<When>(&step.trigger))
        result.trigger = sim::TimelineStep::When{static_cast<std::uint64_t>(condition->count)};
    else {
        auto const& after = std::get<After>(step.trigger);
        sim::TimelineStep::After trigger{0, after.delay.distribution()};
        for_each_step([&](std::uint32_t number, Step const& other) {
            if (other.id == after.step)
                trigger.step = number;
        });
        result.trigger = trigger;
    }
    if (step.action.lasts)
        result.lasts = step.action.lasts->distribution();
    result.open_end = verb_row(step.action.verb).ends_by_itself();
    return result;
}

Script::Script(std::shared_ptr<Scenario const> scenario) : scenario_(std::move(scenario))
{
    std::vector<sim::TimelineStep> steps;
    for (Step const& step : scenario_->timeline)
        steps.push_back(schedule_of(step));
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

Step const* Script::step(std::uint32_t number) const
{
    return number >= first_added() ? added_[number - first_added()].get()
           : is_chaos(number)      ? nullptr
                                   : &scenario_->timeline[number];
}

std::uint32_t Script::add(std::vector<std::shared_ptr<Step const>> const& steps,
                          sim::Agenda& agenda, sim::Chance& chance)
{
    auto const first = static_cast<std::uint32_t>(first_added() + added_.size());
    added_.insert(added_.end(), steps.begin(), steps.end());  // A step can wait for a later one.
    for (auto const& step : steps)
        timeline_.add(agenda, chance, schedule_of(*step));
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
