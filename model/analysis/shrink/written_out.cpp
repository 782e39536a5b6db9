#include "model/analysis/shrink/written_out.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include "model/cluster/faults/request_faults.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka::shrink {

namespace {

bool is_drawn(DurationSpec const& spec) { return spec.kind != DurationSpec::Kind::constant; }

bool draws_replicas(Action const& action)
{
    if (auto const* move = std::get_if<MoveReplicaDetails>(&action.with))
        return !move->from &&
               (move->topic.empty() || !move->partition || !move->broker || !move->directory);
    auto const* reassign = std::get_if<ReassignDetails>(&action.with);
    return reassign != nullptr && reassign->partitions.empty() && !reassign->cancel;
}

bool is_drawn(Action const& action)
{
    return (action.lasts && is_drawn(*action.lasts)) || is_random(action.target) ||
           std::any_of(action.between.begin(), action.between.end(),
                       [](Selector const& side) { return is_random(side); }) ||
           draws_replicas(action);
}

// Each time of a repeated step becomes a step of its own, so that it can be left out alone.
bool is_drawn(Step const& step)
{
    auto const* after = std::get_if<After>(&step.trigger);
    return std::holds_alternative<Every>(step.trigger) ||
           (after != nullptr && is_drawn(after->delay)) || is_drawn(step.action);
}

// What another step is told of must not become something else: it is written out with it.
std::set<std::uint32_t> steps_written_out(std::vector<Step> const& timeline, Again again)
{
    std::set<std::uint32_t> drawn;
    std::set<std::string> ids;
    for (std::size_t before = SIZE_MAX; before != drawn.size();) {
        before = drawn.size();
        for (std::uint32_t i = 0; i < timeline.size(); ++i) {
            auto const* after = std::get_if<After>(&timeline[i].trigger);
            auto const* when = std::get_if<When>(&timeline[i].trigger);
            bool const is_each_time =
                again == Again::each_time && when != nullptr && when->count > 1;
            if (!is_drawn(timeline[i]) && !is_each_time &&
                (after == nullptr || !ids.contains(after->step)))
                continue;
            drawn.insert(i);
            ids.insert(timeline[i].id);
        }
    }
    return drawn;
}

}  // namespace

Step step_of(Deed const& deed, sim::Instant end)
{
    Step step;
    step.trigger = At{deed.at - sim::Instant{}};
    step.action = deed.action;
    if (step.action.lasts)
        step.action.lasts =
            DurationSpec::constant(std::max(deed.undone.value_or(end) - deed.at, sim::Duration{1}));
    return step;
}

bool is_random(Selector const& selector)
{
    return std::any_of(selector.terms.begin(), selector.terms.end(), [](SelectorTerm const& term) {
        return term.count || term.kind == SelectorKind::majority ||
               term.kind == SelectorKind::minority || term.kind == SelectorKind::minority_third;
    });
}

// Nothing was done when nobody was there to do it to.
bool came_to_nothing(Deed const& deed, Action const& meant)
{
    Action const& action = deed.action;
    return verb_row(action.verb).mechanism == Mechanism::annotation || draws_replicas(action) ||
           (!meant.target.empty() && action.target.empty()) ||
           std::any_of(action.between.begin(), action.between.end(),
                       [](Selector const& side) { return side.empty(); });
}

Scenario written_out(Cluster const& cluster, std::uint64_t seed, Again again)
{
    return written_out(cluster.scenario(), cluster.deeds(), cluster.request_faults(), seed, again);
}

Scenario written_out(Scenario const& was, std::vector<Deed> const& applied,
                     RequestFaults const& request_faults, std::uint64_t seed, Again again,
                     std::optional<std::size_t> omitted)
{
    Scenario is = was;
    is.run.seed = seed;
    is.run.seeds = 1;
    is.variant.clear();
    is.exhibits.clear();
    is.chaos.reset();
    is.timeline.clear();
    sim::Instant const end = sim::Instant{} + was.run.duration;
    std::set<std::uint32_t> const drawn = steps_written_out(was.timeline, again);
    std::set<std::uint32_t> kept;
    std::set<std::string> ids;
    std::uint32_t request_fault = 0;
    for (Deed const& deed : applied) {
        // As a step, a request fault that never fires would make the run inconclusive.
        if (std::holds_alternative<DropDetails>(deed.action.with)) {
            bool const fired = request_faults.has_fired(request_fault++);
            if (deed.chaos && !fired)
                continue;
        }
        if (omitted && &deed == &applied[*omitted])
            continue;
        Step const* const written =
            deed.step < was.timeline.size() ? &was.timeline[deed.step] : nullptr;
        if (written != nullptr && !drawn.contains(deed.step)) {
            if (kept.insert(deed.step).second)
                is.timeline.push_back(*written);
            continue;
        }
        Action const& meant =
            written != nullptr ? written->action
            : was.chaos && deed.step - was.timeline.size() < was.chaos->faults.size()
                ? was.chaos->faults[deed.step - was.timeline.size()].action
                : deed.action;
        if (came_to_nothing(deed, meant))
            continue;
        Step step = step_of(deed, end);
        step.optional = deed.chaos || (written != nullptr && written->optional);
        // What has met a condition comes before what is done for it, also at the same moment.
        if (again == Again::each_time && written != nullptr &&
            std::holds_alternative<When>(written->trigger))
            step.trigger = At{deed.at - sim::Instant{} + sim::Duration{1}};
        // A `heal` names the step whose cuts it mends.
        if (written != nullptr && ids.insert(written->id).second)
            step.id = written->id;
        is.timeline.push_back(std::move(step));
    }
    return is;
}

}  // namespace odradek::kafka::shrink
