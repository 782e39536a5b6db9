#include "model/guided/plan.h"

#include "model/guided/moves.h"

namespace odradek::kafka::guided {

using namespace sim::literals;

namespace {

// Swarm testing: faults mask each other, so most runs concentrate on a few kinds.
Plan plan_with_style(Scenario const& searched, Random& random)
{
    Plan plan;
    std::vector<std::uint64_t> const usual = move_weights(searched);
    plan.weights = usual;
    for (std::uint64_t favourites = random.below(5); favourites > 0; --favourites)
        plan.weights[random.weighted(usual)] = 1000;
    plan.move_count = 1 + random.below(std::uint64_t{2} << random.below(5));
    plan.has_short_faults = random.percent(plan.move_count > 8 ? 55 : 10);
    return plan;
}

// Recovery races with other events just as a fault does.
void end_active_fault(Plan& plan, Random& random)
{
    std::vector<Move*> active;
    for (Move& move : plan.prefix)
        if (move.end() > plan.branch && !move.chaos_fault)
            active.push_back(&move);
    if (active.empty())
        return;
    Move& move = *random.pick(active);
    move.action.lasts->value = plan.branch - move.at;
    plan.divergence = move.at;
    --plan.move_count;
}

}  // namespace

Plan fresh_plan(Scenario const& searched, Window window, Random& random)
{
    Plan plan = plan_with_style(searched, random);
    std::uint64_t const span = (window.until - window.from).ns;
    std::uint64_t const offset = random.below(1 + span / std::bit_width(plan.move_count));
    plan.divergence = plan.branch = window.from + sim::Duration{static_cast<std::int64_t>(offset)};
    return plan;
}

Plan branch_plan(Visit const& visit, Scenario const& searched, Window window, Random& random)
{
    Plan plan = plan_with_style(searched, random);
    plan.parent = visit.path;
    plan.focus = visit.focus;
    // A fault just before the event also affects the messages that it sends.
    sim::Duration const distance = random.percent(65) ? 1_ns : random.between(1_ms, 8_s);
    plan.divergence = plan.branch =
        std::clamp(random.percent(45) ? visit.time - distance : visit.time + distance, window.from,
                   window.until);
    bool const keeps_suffix = random.percent(plan.move_count < 4 ? 40 : 0);
    for (Move const& move : visit.path->moves)
        if (move.at < plan.branch)
            plan.prefix.push_back(move);
        else if ((keeps_suffix || move.at <= visit.time) && move.action.verb != Verb::restart)
            plan.suffix.push_back(move);
    if (random.percent(30))
        end_active_fault(plan, random);
    if (random.percent(20))
        plan.trigger = visit.signal;
    return plan;
}

}  // namespace odradek::kafka::guided
