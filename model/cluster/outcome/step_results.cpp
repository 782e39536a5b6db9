#include "model/cluster/outcome/step_results.h"

#include <algorithm>
#include <map>
#include <optional>

#include "model/cluster/delays/delay_account.h"
#include "model/cluster/outcome/call_notices.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka {

namespace {

using StepState = StepResult::State;

std::string step_title(Action const& action)
{
    auto const* const change = std::get_if<SetWorkloadDetails>(&action.with);
    return short_action_text(action) + (change != nullptr ? " " + change->workload : "");
}

// The steps that did not finish, by number.
std::map<std::uint32_t, StepState> step_states(TimelineState const& steps, RunResult const& result)
{
    std::map<std::uint32_t, StepState> states;
    for (Deed const& step : steps.applied)
        if (step.reached_healing)
            states[step.step] = StepState::lasting;
    for (Finding const& notice : from_source(result.findings, Finding::Source::notice))
        if (notice.step && notice.name != "step-without-effect")
            states[*notice.step] =
                notice.name == "step-refused" || notice.name == call_failed_notice
                    ? StepState::refused
                : notice.name == "step-unfinished" ? StepState::unfinished
                                                   : StepState::not_run;
    return states;
}

sim::Instant end_of_step(Deed const& step, TimelineState const& steps, RunResult const& result)
{
    if (step.reached_healing)
        return steps.healing.value_or(result.end);
    for (Scaling const& scaling : steps.scalings.all())
        if (scaling.by == Asked{step.step, step.at})
            return scaling.end.value_or(result.end);
    // An admin request can wait for a controller, or for the cluster's first complete start.
    bool const has_waited = step.responded && *step.responded - step.at >= notable_delay;
    return step.undone.value_or(step.completed.value_or(has_waited ? *step.responded : step.at));
}

// From a step's start until the next step after its end.
struct StepPeriod {
    sim::Instant from;
    sim::Instant to;
    bool is_fault{false};
    std::optional<std::size_t> position;  // Among the results. A random fault has none.
};

// The latest fault that can have affected the interval, or else the latest other step.
StepResult* responsible_step(std::vector<StepPeriod> const& periods, sim::Instant from,
                             sim::Instant to, std::vector<StepResult>& results)
{
    StepPeriod const* found = nullptr;
    for (StepPeriod const& period : periods)
        if (period.from <= to && from < period.to &&
            (found == nullptr || period.is_fault || !found->is_fault))
            found = &period;
    return found != nullptr && found->position ? &results[*found->position] : nullptr;
}

void add_step_effects(std::vector<StepPeriod> const& periods, DelayAccount const& account,
                      std::vector<StepResult>& results)
{
    auto const is_startup = [](DelayPart const& part) {
        return part.reason.kind == delays::WaitKind::startup;
    };
    for (WorkloadDelays const& workload : account.workloads)
        for (RecordDelay const& delay : workload.timeline)
            // A record that was already late is not a step's effect.
            if (StepResult* const step =
                    responsible_step(periods, delay.start,
                                     std::min(delay.end, delay.start + notable_delay), results);
                step != nullptr && std::ranges::none_of(delay.parts, is_startup))
                step->longest_delay = std::max(step->longest_delay, delay.total());
    for (OutcomeReason const& entry : account.outcomes)
        for (sim::Instant const time : entry.times)
            if (StepResult* const step = responsible_step(periods, time, time, results))
                step->outcomes.insert(entry.outcome);
}

}  // namespace

std::vector<StepResult> step_results(TimelineState const& steps, RunResult const& result)
{
    std::map<std::uint32_t, StepState> states = step_states(steps, result);
    std::vector<StepResult> results;
    std::map<std::uint32_t, std::size_t> positions;  // By step.
    auto const result_of = [&](std::uint32_t number, sim::Instant at) -> StepResult& {
        auto const [position, is_new] = positions.try_emplace(number);
        if (is_new) {
            StepResult const entry{step_title(steps.script.action(number)), states[number], 0, at};
            auto const like = std::ranges::find_if(results, [&](StepResult const& other) {
                return other.action == entry.action && other.state == entry.state;
            });
            position->second = static_cast<std::size_t>(like - results.begin());
            if (like == results.end())
                results.push_back(entry);
        }
        return results[position->second];
    };
    std::vector<StepPeriod> periods;
    for (Deed const& step : steps.applied) {
        sim::Instant const end = end_of_step(step, steps, result);
        auto const next = std::ranges::upper_bound(steps.applied, end, {}, &Deed::at);
        periods.push_back({step.at,
                           next == steps.applied.end() ? sim::Instant::never() : next->at,
                           verb_row(step.action.verb).has(VerbRow::fault),
                           {}});
        if (step.chaos)
            continue;
        StepResult& entry = result_of(step.step, step.at);
        ++entry.times;
        entry.took = std::max(entry.took, end - step.at);
        periods.back().position = positions[step.step];
    }
    if (result.delays && !results.empty())
        add_step_effects(periods, *result.delays, results);
    steps.script.for_each_step([&](std::uint32_t number, Step const&) {
        if (!positions.contains(number))
            states[number] = StepState::not_run;
        result_of(number, result.end);
    });
    for (AvailabilityResult::OfFault const& fault : result.availability.faults)
        if (fault.step && !fault.chaos) {
            OutageResult::Spells& sum = result_of(*fault.step, fault.first).outages;
            OutageResult::Spells const& own = fault.outages.unwritable;
            sum = {sum.count + own.count, std::max(sum.longest, own.longest), sum.all + own.all,
                   sum.reached_healing || own.reached_healing};
        }
    return results;
}

}  // namespace odradek::kafka
