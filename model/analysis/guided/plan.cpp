#include "model/analysis/guided/plan.h"

#include <algorithm>
#include <array>

#include "model/analysis/guided/moves.h"
#include "model/analysis/guided/timeouts.h"

namespace odradek::kafka::guided {

using namespace sim::literals;

namespace {

// Races between leader changes and replication need several moves within a second or two.
Plan rapid_plan(Scenario const& searched, Random& random)
{
    Plan plan;
    plan.is_rapid = true;
    plan.weights = move_weights(searched, Pace::rapid);
    for (std::uint64_t& weight : plan.weights)
        weight *= random.percent(50) ? 1 : 4;
    plan.episode_size = random.pick(std::array{4, 6, 9, 12});
    plan.awaits_recovery = random.percent(50);
    plan.episodes = 30;
    plan.longest_fault = random.pick(std::array{2_s, 4_s, 4_s, 12_s});
    return plan;
}

// Swarm testing: faults mask each other, so most runs concentrate on a few kinds.
Plan swarm_plan(Scenario const& searched, Random& random)
{
    Plan plan;
    std::vector<std::uint64_t> const usual = move_weights(searched, Pace::usual);
    plan.weights = usual;
    plan.episode_size = random.pick(std::array{1, 1, 2, 2, 3, 4, 6, 10});
    if (random.percent(80))
        for (std::uint64_t count = 1 + random.below(plan.episode_size); count > 0; --count)
            plan.weights[random.weighted(usual)] = 1000;
    // Further episodes add little to the cost of a run. They can end a stall, and so hide it.
    plan.awaits_recovery = random.percent(65);
    plan.episodes = random.pick(std::array{1, 1, 2, 30, 30, 30, 30});
    sim::Duration const longest = std::max(45_s, longest_timeout(searched)) * 16 / 15;
    plan.longest_fault = random.pick(std::array{2_s, 6_s, 6_s, 16_s, 16_s, 16_s, longest});
    return plan;
}

// Favours planned stops, which should do no harm at all.
Plan single_move_plan(Scenario const& searched, Random& random)
{
    Plan plan = swarm_plan(searched, random);
    plan.episodes = plan.episode_size = 1;
    plan.weights = move_weights(searched, Pace::usual);
    for (MoveKind const kind : {MoveKind::shutdown, MoveKind::close_client})
        plan.weights[index_of(kind)] *= 5;
    return plan;
}

Plan plan_with_style(Scenario const& searched, Experience const& experience, Random& random)
{
    // If most runs fail, as with a tight bound on a metric, only light runs show anything new.
    if (random.below(2 * experience.runs + 1) < experience.failed_runs)
        return single_move_plan(searched, random);
    if (random.percent(20))
        return rapid_plan(searched, random);
    Plan plan = swarm_plan(searched, random);
    plan.uses_sequences = (!searched.chaos || searched.chaos->faults.empty()) && random.percent(45);
    return plan;
}

// The move affects the event's output, follows the event, or is in effect well before it.
sim::Duration offset_from_baseline_event(Plan const& plan, Random& random)
{
    if (random.percent(35))
        return -1_ns;
    if (random.percent(30))
        return random.between(1_ms, 2_s);
    return -random.between(plan.longest_fault / 32, plan.longest_fault);
}

}  // namespace

Plan draw_plan(Scenario const& searched, Window window, Experience const& experience,
               Random& random)
{
    Plan plan = plan_with_style(searched, experience, random);
    if (random.percent(50))
        plan.baseline_event = experience.baseline_events.draw(random);
    if (plan.baseline_event) {
        plan.start = std::clamp(plan.baseline_event->at + offset_from_baseline_event(plan, random),
                                window.from, window.until - 1_ns);
        return plan;
    }
    std::uint64_t const span = (window.until - window.from).ns;
    std::uint64_t const offset = random.below(1 + span / std::bit_width(plan.episodes));
    plan.start = window.from + sim::Duration{static_cast<std::int64_t>(offset)};
    return plan;
}

}  // namespace odradek::kafka::guided
