#include "model/cluster/outcome/continued_run.h"

#include <algorithm>

namespace odradek::kafka {

std::optional<Scenario> continued_scenario(Scenario scenario, std::vector<Deed> const& steps,
                                           sim::Instant moment, sim::Duration duration)
{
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
                 last[i]->undone.value_or(sim::Instant::never()) > moment)
            step.action.lasts = DurationSpec::constant(duration);
    }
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
