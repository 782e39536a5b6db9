#include "tools/cli/commands/explain/likely_turn.h"

#include <algorithm>
#include <atomic>
#include <functional>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/analysis/shrink/ddmin.h"
#include "tools/cli/host/jobs.h"

namespace odradek::cli {

namespace {

using kafka::explain::Odds;
using kafka::explain::Prospect;
using kafka::explain::Tried;
using Steps = std::set<std::uint32_t>;

struct SearchRound {
    std::optional<std::size_t> first;  // The first subset that reproduces the failure.
    std::size_t runs{0};
};

// Tries the subsets in order, until one reproduces the failure or the budget is spent. Runs that
// other jobs made beyond that point do not count.
SearchRound first_that_does_it(Prospect const& prospect, std::vector<Steps> const& tries,
                               unsigned jobs, RerunBudget& budget,
                               std::function<void()> const& tick)
{
    std::vector<char> comes(tries.size());
    std::vector<std::uint64_t> events(tries.size());
    SearchRound round;
    std::atomic<bool> stop{budget.is_spent()};
    in_order(
        tries.size(), jobs,
        [&](std::size_t i) {
            comes[i] = kafka::explain::comes_with(prospect, tries[i], &events[i]);
            if (comes[i] != 0)
                stop = true;
        },
        [&](std::size_t i) {
            if (!round.first && !budget.is_spent()) {
                ++round.runs;
                ++budget.runs;
                budget.events += events[i];
                if (comes[i] != 0)
                    round.first = i;
            }
            if (budget.is_spent())
                stop = true;
        },
        tick, stop);
    return round;
}

// Of as many moments as the budget allows.
std::vector<Odds> odds_of(Prospect const& prospect, std::vector<sim::Instant> const& moments,
                          std::uint32_t futures, unsigned jobs, RerunBudget const& budget)
{
    std::vector<Odds> odds(moments.size());
    std::atomic<bool> stop{budget.timed_out()};
    std::size_t const done = in_order(
        moments.size(), jobs,
        [&](std::size_t i) { odds[i] = kafka::explain::odds_at(prospect, moments[i], futures); },
        [](std::size_t) {}, [&] { stop = budget.timed_out(); }, stop);
    odds.resize(done);
    return odds;
}

sim::Instant time_of(ExplainReport const& report, std::size_t step)
{
    return report.chronicle->steps()[report.steps[step].step].time;
}

// A remark that happened to be made when it was settled is no turn, nor is a message that came
// then.
bool weighs(ExplainReport const& report, std::size_t place)
{
    kafka::explain::ToldStep const& told = report.steps[place];
    kafka::explain::Step const& step = report.chronicle->steps()[told.step];
    bool const is_flaw = report.other && report.other->step == place;
    return is_flaw ||
           (!told.aside && !step.sent && step.weight >= kafka::explain::Weight::decision);
}

// Of steps between a moment with `low` odds and one with `high`, that at which they rise most: half
// of them at a time, on the side of the greater rise. Of several at one moment that which matters
// most.
std::optional<std::size_t> close_in(Prospect const& prospect, ExplainReport const& report,
                                    std::vector<std::size_t> between, std::uint32_t low,
                                    std::uint32_t high, std::uint32_t futures, RerunBudget& budget)
{
    auto const when = [&](std::size_t step) { return time_of(report, step); };
    while (!between.empty() && when(between.front()) != when(between.back())) {
        if (budget.timed_out()) {
            budget.omissions.emplace_back("the point of no return");
            return std::nullopt;
        }
        std::size_t middle = between.size() / 2;
        while (middle + 1 < between.size() && when(between[middle]) == when(between.front()))
            ++middle;
        sim::Instant const at = when(between[middle]);
        std::uint32_t const came = kafka::explain::odds_at(prospect, at, futures).came;
        bool const before = std::int64_t{came} - low >= std::int64_t{high} - came;
        (before ? high : low) = came;
        std::erase_if(between, [&](std::size_t step) { return (when(step) < at) != before; });
    }
    auto const importance = [&](std::size_t step) {
        kafka::explain::ToldStep const& told = report.steps[step];
        bool const is_deed = report.chronicle->steps()[told.step].timeline_step.has_value();
        return std::pair(!(is_deed && told.inevitable), told.rank);
    };
    auto const matters_more = [&](std::size_t a, std::size_t b) {
        return importance(a) < importance(b);
    };
    auto const most = std::min_element(between.begin(), between.end(), matters_more);
    return most == between.end() ? std::nullopt : std::optional{*most};
}

}  // namespace

bool RerunBudget::is_spent() const
{
    constexpr std::size_t fewest_runs = 30;
    constexpr std::size_t most_runs = 200;
    constexpr std::uint64_t most_events = 3'000'000;
    return most_ms ? timed_out()
                   : runs >= most_runs || (runs >= fewest_runs && events >= most_events);
}

Needed find_needed(Prospect const& prospect, Steps const& likely, unsigned jobs,
                   ProgressLine& progress, RerunBudget& budget)
{
    Steps all;
    for (kafka::Deed const& deed : prospect.deeds)
        if (!deed.chaos)
            all.insert(deed.step);
    bool const are_enough = likely.size() < all.size() && !budget.timed_out() &&
                            kafka::explain::comes_with(prospect, likely);
    Steps const& those = are_enough ? likely : all;
    std::vector<std::uint32_t> const steps(those.begin(), those.end());
    bool complete = true;
    auto const needed =
        kafka::shrink::ddmin(steps.size(), [&](std::vector<kafka::shrink::Subset> const& tries) {
            std::vector<Steps> subsets;
            for (kafka::shrink::Subset const& subset : tries) {
                Steps& chosen = subsets.emplace_back();
                for (std::size_t const place : subset)
                    chosen.insert(steps[place]);
            }
            SearchRound const round = first_that_does_it(prospect, subsets, jobs, budget, [&] {
                progress.say(
                    fmt::format("searching for the necessary steps: {} runs", budget.runs));
            });
            complete = complete && (round.first || round.runs == tries.size());
            return round.first;
        });
    if (!complete)
        budget.omissions.push_back(fmt::format("the necessary steps and the point of no return ({} "
                                               "reruns narrowed {} steps down to {})",
                                               budget.runs, all.size(), needed.size()));
    Needed found{{}, complete};
    for (std::uint32_t const step : all)
        found.tried[step] = false;
    for (std::size_t const place : needed)
        if (found.decided)
            found.tried[steps[place]] = true;
        else
            found.tried.erase(steps[place]);
    return found;
}

void find_turn(Prospect const& prospect, ExplainReport& report, RerunBudget& budget)
{
    std::map<std::uint32_t, std::size_t> begun;  // By needed step of the timeline, its first time.
    for (std::size_t i = 0; i < report.steps.size(); ++i) {
        auto const& step = report.chronicle->steps()[report.steps[i].step];
        if (step.timeline_step && report.steps[i].inevitable)
            begun.emplace(*step.timeline_step, i);
    }
    std::size_t first = 0;
    for (auto const& [step, place] : begun)
        first = std::max(first, place);
    std::vector<std::size_t> behind{first};
    for (std::size_t i = first + 1; i < report.steps.size(); ++i)
        if (weighs(report, i))
            behind.push_back(i);
    report.turn = close_in(prospect, report, std::move(behind), 0, 1, 0, budget);
}

void find_odds(Prospect const& prospect, std::uint32_t moments, unsigned jobs,
               ExplainReport& report, RerunBudget& budget)
{
    sim::Instant const end = report.chronicle->steps().back().time + sim::Duration{1};
    std::vector<std::size_t> between(report.steps.size());
    std::iota(between.begin(), between.end(), std::size_t{0});
    std::vector<sim::Instant> when;
    for (std::uint32_t i = 0; i < moments; ++i)
        when.push_back(sim::Instant{} + sim::Duration{end.ns / std::max(moments - 1, 1U) * i});
    when.back() = end;
    std::vector<Odds> const odds = odds_of(prospect, when, report.futures, jobs, budget);
    for (std::size_t i = 0; i < odds.size(); ++i)
        report.moments.push_back({when[i], odds[i]});
    if (odds.size() < when.size()) {
        budget.omissions.push_back(fmt::format("the likelihood at {} of {} points",
                                               when.size() - odds.size(), when.size()));
        return;
    }
    std::size_t rise = 0;
    for (std::size_t i = 1; i < odds.size(); ++i)
        if (rise == 0 || std::int64_t{odds[i].came} - odds[i - 1].came >
                             std::int64_t{odds[rise].came} - odds[rise - 1].came)
            rise = i;
    if (rise == 0 || odds[rise].came <= odds[rise - 1].came)
        return;  // As probable as ever.
    std::erase_if(between, [&](std::size_t step) {
        return time_of(report, step) < when[rise - 1] || time_of(report, step) >= when[rise];
    });
    report.turn = close_in(prospect, report, std::move(between), odds[rise - 1].came,
                           odds[rise].came, report.futures, budget);
}

}  // namespace odradek::cli
