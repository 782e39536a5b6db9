// The boldest way to say less: a failure mostly takes two or three steps in a small cluster, so
// these are tried before any of many is left out with care.
#include <algorithm>
#include <utility>
#include <variant>

#include "model/analysis/shrink/simpler.h"

namespace odradek::kafka::shrink {

namespace {

constexpr sim::Duration breath{1'000'000'000};

// Nobody is there who has no replica, and nothing is done but to who is. In a race many partitions
// have more luck than one.
Scenario small(Scenario const& scenario, std::optional<Spot> const& spot, bool many_partitions)
{
    Scenario one = spot ? without_idle_brokers(with_one_partition(scenario, *spot)) : scenario;
    if (spot && !many_partitions)
        return one;
    for (Topic& topic : one.topics) {
        auto const was = std::find_if(scenario.topics.begin(), scenario.topics.end(),
                                      [&](Topic const& all) { return all.name == topic.name; });
        topic.partitions = many_partitions ? was->partitions : 1;
        topic.assignment.clear();
    }
    return one;
}

// Only those, one as soon as the one before is over, or as far into it as it was.
Scenario soon_after_each_other(Scenario const& scenario, std::vector<std::size_t> const& which)
{
    Scenario few = with_steps(scenario, which);
    sim::Duration was{};
    sim::Duration now = settled_in;
    sim::Duration lasts{};
    for (Step& step : few.timeline) {
        At& at = std::get<At>(step.trigger);
        if (&step != &few.timeline.front())
            now = now + std::min(at.at - was, std::max(lasts, breath));
        was = std::exchange(at.at, now);
        lasts = length_of(step.action);
    }
    few.run.duration = std::min(few.run.duration, now + lasts + settled_in);
    return few;
}

void add_choices(Scenario const& scenario, std::vector<std::size_t> const& of, std::size_t count,
                 std::vector<std::size_t>& chosen, std::size_t from, Simpler& all)
{
    if (chosen.size() == count) {
        std::vector<std::size_t> which(chosen.rbegin(), chosen.rend());
        all.push_back(soon_after_each_other(scenario, which));
        return;
    }
    for (std::size_t i = from; i < of.size(); ++i) {
        chosen.push_back(of[i]);
        add_choices(scenario, of, count, chosen, i + 1, all);
        chosen.pop_back();
    }
}

}  // namespace

Simpler with_few_steps(Scenario const& scenario, std::optional<Spot> const& spot, std::size_t count,
                       bool many_partitions)
{
    // Of more steps fewer are looked at, so that there are not too many choices.
    constexpr std::size_t looked_at[] = {0, 40, 16, 10};
    Scenario const one = small(scenario, spot, many_partitions);
    std::vector<std::size_t> last;
    for (std::size_t i = one.timeline.size(); i-- > 0 && last.size() < looked_at[count];)
        if (std::holds_alternative<At>(one.timeline[i].trigger))
            last.push_back(i);
    Simpler all;
    std::vector<std::size_t> chosen;
    add_choices(one, last, count, chosen, 0, all);
    return all;
}

Simpler with_joined_steps(Scenario const& scenario)
{
    Simpler all;
    std::vector<Step> const& steps = scenario.timeline;
    for (std::size_t j = 1; j < steps.size(); ++j)
        for (std::size_t i = 0; i < j; ++i) {
            Action other = steps[j].action;
            other.target = steps[i].action.target;
            if (steps[i].trigger != steps[j].trigger || steps[i].action != other ||
                other.target.empty())
                continue;
            Scenario joined = scenario;
            joined.timeline.erase(joined.timeline.begin() + static_cast<std::ptrdiff_t>(j));
            Selector& target = joined.timeline[i].action.target;
            for (SelectorTerm const& term : steps[j].action.target.terms)
                target.terms.push_back(term);
            // A word for all of them is simpler than their names.
            for (SelectorKind const kind : {SelectorKind::brokers, SelectorKind::controllers}) {
                all.push_back(joined);
                SelectorTerm everybody;
                everybody.kind = kind;
                all.back().timeline[i].action.target.terms = {everybody};
            }
            all.push_back(std::move(joined));
        }
    return all;
}

}  // namespace odradek::kafka::shrink
