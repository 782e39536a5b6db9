#include "model/analysis/explain/likelihood.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "model/cluster/cluster.h"
#include "model/cluster/process.h"
#include "model/scenario/verbs.h"
#include "sim/random/words.h"

namespace odradek::kafka::explain {

namespace {

void do_nothing(kafka::Step& step)
{
    step.action = {};
    step.action.with = NoteDetails{};
}

// Without a `for` they last until somebody ends them, or for good.
bool lasts(Action const& action)
{
    return verb_row(action.verb).has(VerbRow::persists) || action.lasts.has_value();
}

bool is_violated(Cluster const& cluster, Prospect const& prospect)
{
    return std::any_of(cluster.violations().begin(), cluster.violations().end(),
                       [&](check::Violation const& violation) {
                           return violation.name == prospect.name &&
                                  (prospect.partition.empty() ||
                                   cluster.names().partition(violation.partition) ==
                                       prospect.partition);
                       });
}

bool comes(Cluster& cluster, Prospect const& prospect)
{
    constexpr int events_between_looks = 256;
    cluster.skip_backlog_trials();
    for (bool goes_on = true; goes_on;) {
        for (int i = 0; goes_on && i < events_between_looks; ++i)
            goes_on = cluster.step();
        if (is_violated(cluster, prospect))
            return true;
        if (prospect.until && cluster.now() > *prospect.until)
            return false;
    }
    RunResult const result = cluster.run();
    return is_violated(cluster, prospect) ||
           std::ranges::any_of(result.findings, [&](Finding const& one) {
               return one.is_expectation() && !one.is_met() && one.name == prospect.name;
           });
}

}  // namespace

Scenario with_only(Scenario scenario, std::set<std::uint32_t> const& steps)
{
    for (std::uint32_t i = 0; i < scenario.timeline.size(); ++i)
        if (!steps.contains(i))
            do_nothing(scenario.timeline[i]);
    return scenario;
}

Scenario left_alone(Scenario scenario, std::vector<Deed> const& deeds, sim::Instant moment)
{
    for (std::uint32_t i = 0; i < scenario.timeline.size(); ++i) {
        kafka::Step& step = scenario.timeline[i];
        std::vector<Deed const*> done;
        for (Deed const& deed : deeds)
            if (!deed.chaos && deed.step == i && deed.at < moment)
                done.push_back(&deed);
        if (done.empty()) {
            do_nothing(step);
            continue;
        }
        auto const count = static_cast<std::int64_t>(done.size());
        if (auto* const when = std::get_if<When>(&step.trigger))
            when->count = std::min(when->count, count);
        if (auto* const every = std::get_if<Every>(&step.trigger))
            every->count = std::min(every->count.value_or(count), count);
        Deed const& last = *done.back();
        bool const is_over = last.undone && *last.undone < moment;
        // What was done several times lasts as long each time: the others have ended as they did.
        if (!is_over && done.size() == 1 && lasts(step.action))
            step.action.lasts =
                DurationSpec::constant(std::max(moment - last.at, sim::Duration{1}));
    }
    return scenario;
}

std::optional<sim::Instant> noticed_at(Prospect const& prospect)
{
    Cluster cluster(prospect.scenario, prospect.seed);
    while (cluster.step())
        if (is_violated(cluster, prospect))
            return cluster.now();
    return std::nullopt;
}

bool comes_with(Prospect const& prospect, std::set<std::uint32_t> const& steps,
                std::uint64_t* events)
{
    Cluster cluster(std::make_shared<Scenario const>(with_only(*prospect.scenario, steps)),
                    prospect.seed);
    bool const came = comes(cluster, prospect);
    if (events != nullptr)
        *events = cluster.engine().events_handled();
    return came;
}

Odds odds_at(Prospect const& prospect, sim::Instant moment, std::uint32_t futures)
{
    Cluster until(
        std::make_shared<Scenario const>(left_alone(*prospect.scenario, prospect.deeds, moment)),
        prospect.seed);
    if (futures == 0)
        return {1, comes(until, prospect) ? 1U : 0U};
    if (moment > sim::Instant{})
        until.run_until(moment - sim::Duration{1});
    Odds odds;
    for (; odds.tried < futures; ++odds.tried) {
        Cluster branch = until;
        // The same futures at each moment, so that moments are compared and not futures.
        branch.engine().chance() = sim::Chance(sim::mix64(prospect.seed + odds.tried + 1));
        odds.came += comes(branch, prospect) ? 1 : 0;
    }
    return odds;
}

}  // namespace odradek::kafka::explain
