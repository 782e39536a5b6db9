#include "tools/cli/commands/risk/fault_summary.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/units.h"
#include "sim/trace/one_line.h"

namespace odradek::cli {

namespace {

bool is_random_time(kafka::DurationSpec const& time)
{
    return time.kind != kafka::DurationSpec::Kind::constant;
}

bool is_random_target(kafka::Selector const& selector)
{
    return std::any_of(selector.terms.begin(), selector.terms.end(), [](auto const& term) {
        using Kind = kafka::SelectorKind;
        return term.count || term.kind == Kind::majority || term.kind == Kind::minority ||
               term.kind == Kind::minority_third;
    });
}

bool is_random_step(kafka::Step const& step)
{
    auto const* const every = std::get_if<kafka::Every>(&step.trigger);
    auto const* const after = std::get_if<kafka::After>(&step.trigger);
    kafka::Action const& action = step.action;
    return (every && is_random_time(every->every)) || (after && is_random_time(after->delay)) ||
           (action.lasts && is_random_time(*action.lasts)) || is_random_target(action.target) ||
           std::any_of(action.between.begin(), action.between.end(), is_random_target);
}

std::string action_summary(kafka::Action const& action)
{
    std::string text{to_string(action.verb)};
    if (!action.target.empty())
        text += " " + to_string(action.target);
    for (std::size_t side = 0; side < action.between.size(); ++side)
        text += (side == 0 ? " between " : " and ") + to_string(action.between[side]);
    return text;
}

std::string step_summary(kafka::Step const& step)
{
    std::string text = action_summary(step.action);
    if (auto const* const at = std::get_if<kafka::At>(&step.trigger))
        text += " at " + kafka::duration_text(at->at);
    else if (auto const* const after = std::get_if<kafka::After>(&step.trigger))
        text += " after step " + after->step;
    else
        text +=
            std::holds_alternative<kafka::Every>(step.trigger) ? " repeatedly" : " if triggered";
    if (auto const& lasts = step.action.lasts)
        text += " for " +
                (is_random_time(*lasts) ? "a random time" : kafka::duration_text(lasts->value));
    return text;
}

}  // namespace

FaultSummary summarize_faults(kafka::Scenario const& scenario, Grid const& grid)
{
    FaultSummary summary;
    for (kafka::Step const& step : scenario.timeline)
        if (step.action.verb != kafka::Verb::note) {
            summary.timeline.push_back(step_summary(step));
            summary.random |= is_random_step(step);
        }
    if (scenario.chaos)
        for (kafka::Fault const& fault : scenario.chaos->faults) {
            std::string text = action_summary(fault.action);
            if (std::find(summary.chaos.begin(), summary.chaos.end(), text) == summary.chaos.end())
                summary.chaos.push_back(std::move(text));
            summary.random = true;
        }
    summary.varied = std::any_of(grid.keys.begin(), grid.keys.end(), [](std::string const& key) {
        return key.starts_with("/timeline") || key.starts_with("/chaos");
    });
    return summary;
}

std::string abridged_list(std::vector<std::string> const& items, QuoteText quote)
{
    constexpr std::size_t limit = 8;
    std::string text;
    for (std::size_t i = 0; i < std::min(items.size(), limit); ++i)
        text += (i == 0 ? "" : "; ") + quote(sim::one_line(items[i]));
    return items.size() > limit ? fmt::format("{}; and {} more", text, items.size() - limit) : text;
}

std::string fault_sentences(FaultSummary const& faults, QuoteText quote)
{
    std::string text = faults.timeline.empty() && faults.chaos.empty()
                           ? "The percentages refer to runs without timeline or chaos faults."
                           : "The percentages refer only to these faults.";
    if (!faults.timeline.empty())
        text += fmt::format(" Timeline: {}.", abridged_list(faults.timeline, quote));
    if (!faults.chaos.empty())
        text += fmt::format(" Random chaos{}: {}.",
                            faults.default_chaos ? " (profile \"moderate\", added by default)" : "",
                            abridged_list(faults.chaos, quote));
    if (faults.varied)
        text += " This describes the first row; --try changes the faults of the others.";
    return text;
}

}  // namespace odradek::cli
