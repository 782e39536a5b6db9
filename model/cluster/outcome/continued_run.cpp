#include "model/cluster/outcome/continued_run.h"

#include <algorithm>

namespace odradek::kafka {

namespace {

// Returns false if a workload starts or stops in the cycle, which no step can repeat.
bool repeat_load_cycle(Scenario& scenario, std::vector<Deed> const& steps, sim::Instant moment,
                       sim::Duration cycle)
{
    auto const is_in_cycle = [&](sim::Instant time) {
        return moment < time + cycle && time <= moment;
    };
    for (Step& step : scenario.timeline)
        if (auto* const every = std::get_if<Every>(&step.trigger);
            every != nullptr && step.action.verb == Verb::set_workload)
            every->until =
                std::min(every->until.value_or(sim::Duration::forever()), moment - sim::Instant{});
    for (Deed const& step : steps)
        if (step.action.verb == Verb::set_workload && !step.chaos && is_in_cycle(step.at))
            scenario.timeline.push_back(
                {.trigger = Every{DurationSpec::constant(cycle), step.at - sim::Instant{} + cycle},
                 .action = step.action});
    return std::ranges::none_of(scenario.workloads, [&](Workload const& workload) {
        return is_in_cycle(sim::Instant{} + workload.stop.value_or(workload.start));
    });
}

}  // namespace

std::optional<Scenario> continued_scenario(Scenario scenario, std::vector<Deed> const& steps,
                                           sim::Instant moment, sim::Duration cycle,
                                           sim::Duration duration)
{
    bool const is_cyclic = cycle > sim::Duration{};
    std::vector<Deed const*> last(scenario.timeline.size());
    for (Deed const& step : steps) {
        if (step.at > moment)
            break;
        if (step.chaos)
            continue;
        if (step.step >= last.size())
            return std::nullopt;
        last[step.step] = &step;
    }
    if (scenario.external)
        return std::nullopt;
    for (std::size_t i = 0; i < last.size(); ++i) {
        Step& step = scenario.timeline[i];
        if (last[i] == nullptr)  // Other steps can wait for it, so it becomes a note.
            step.action = {.with = NoteDetails{}};
        else if (last[i]->occurrence == 0 && step.action.lasts &&
                 (!is_cyclic || step.action.verb != Verb::set_workload) &&
                 last[i]->undone.value_or(sim::Instant::never()) > moment)
            step.action.lasts = DurationSpec::constant(duration);
    }
    if (is_cyclic && !repeat_load_cycle(scenario, steps, moment, cycle))
        return std::nullopt;
    sim::Duration const elapsed = moment - sim::Instant{};
    for (Workload& workload : scenario.workloads) {
        if (workload.start > elapsed)
            workload.start = duration;
        if (workload.stop > elapsed)
            workload.stop.reset();
        if (auto* const producer = std::get_if<ProducerWorkload>(&workload.is))
            producer->records.reset();
    }
    // Random faults are part of the load, so they keep coming at their rate.
    if (scenario.chaos && scenario.chaos->from > elapsed)
        scenario.chaos.reset();
    else if (scenario.chaos && scenario.chaos->until > elapsed)
        scenario.chaos->until = duration;
    scenario.run.duration = duration;
    scenario.run.ends_when_recovered = false;
    scenario.expect = {};
    return scenario;
}

}  // namespace odradek::kafka
