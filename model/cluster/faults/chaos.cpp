#include "model/cluster/faults/chaos.h"

#include <algorithm>

#include "model/cluster/process.h"

namespace odradek::kafka {

void Swarm::rotate(sim::Chance& chance)
{
    static constexpr sim::Site site("chaos.swarm");
    for (std::size_t i = 0; i < enabled_.size(); ++i)
        enabled_[i] = chance.below(site, i, 2) == 1;
}

sim::Duration Swarm::period(Chaos const& chaos, sim::Chance& chance)
{
    static constexpr sim::Site site("chaos.rotate");
    return std::max(chance.sample(site, 0, chaos.rotate->distribution()), sim::Duration{1'000'000});
}

void Ambushes::lay(Chaos const& chaos, std::uint32_t first_fault, sim::Chance& chance)
{
    until_ = sim::Instant{} + chaos.until;
    for (std::uint32_t i = 0; i < chaos.faults.size(); ++i)
        if (std::optional<Condition> const& when = chaos.faults[i].when) {
            Ambush ambush{first_fault + i, i, &chaos.faults[i].every, ConditionState{*when}, {}};
            ambush.from = next(ambush, sim::Instant{} + chaos.from, chance);
            ambushes_.push_back(std::move(ambush));
        }
}

sim::Instant Ambushes::next(Ambush const& ambush, sim::Instant after, sim::Chance& chance)
{
    static constexpr sim::Site site("chaos.ambush");
    return after + std::max(chance.sample(site, ambush.fault, ambush.every->distribution()),
                            sim::Duration{1});
}

void Ambushes::see(Observation const& fact, Names const& names, sim::Instant now)
{
    for (Ambush& ambush : ambushes_)
        if (ambush.from <= now)
            ambush.condition.see(fact, names);
}

void Ambushes::spring(sim::Agenda& agenda, sim::Chance& chance, Script& script,
                      TriggerOrigin const& origin, MetricSource const& metrics)
{
    sim::Instant const now = agenda.now();
    for (Ambush& ambush : ambushes_) {
        if (now < ambush.from || now >= until_ || !ambush.condition.became_true(now, metrics))
            continue;
        // Behind the event, not beside it: written out as a step with a moment, it is the same run.
        script.condition_met(agenda, ambush.step, origin.of(ambush.condition), sim::Duration{1});
        ambush.from = next(ambush, now, chance);
    }
}

}  // namespace odradek::kafka
