// Simpler timelines: fewer steps, weaker and shorter faults, rounder times.
#include <algorithm>
#include <functional>
#include <utility>
#include <variant>

#include "model/analysis/shrink/simpler.h"

namespace odradek::kafka::shrink {

namespace {

using namespace sim::literals;

At* moment_of(Step& step) { return std::get_if<At>(&step.trigger); }
At const* moment_of(Step const& step) { return std::get_if<At>(&step.trigger); }

// -- Weaker faults

Action late(Action action)
{
    action.verb = Verb::link;
    action.symmetric = true;
    action.with = LinkDetails{LinkSettings{.latency = DurationSpec::constant(1_s)}};
    return action;
}

Action as(Action action, Verb verb)
{
    action.verb = verb;
    action.with = NoDetails{};
    return action;
}

Selector all_of(SelectorKind kind)
{
    Selector selector;
    selector.terms.emplace_back();
    selector.terms.back().kind = kind;
    return selector;
}

Action between(Action action, Selector from, Selector to, bool symmetric)
{
    action.verb = Verb::partition;
    action.target = {};
    action.between = {std::move(from), std::move(to)};
    action.symmetric = symmetric;
    return action;
}

// Cut off from some only, and then in one direction only.
void add_narrower_cuts(std::vector<Action>& weaker, Action const& action)
{
    if (action.verb == Verb::isolate) {
        for (SelectorKind const kind : {SelectorKind::controllers, SelectorKind::brokers}) {
            Selector const others = all_of(kind);
            if (action.symmetric) {
                weaker.push_back(between(action, action.target, others, false));
                weaker.push_back(between(action, others, action.target, false));
            }
            weaker.push_back(between(action, action.target, others, action.symmetric));
        }
        if (action.symmetric) {
            weaker.push_back(action);
            weaker.back().symmetric = false;
        }
        return;
    }
    if (action.symmetric && action.between.size() == 2) {
        weaker.push_back(between(action, action.between[0], action.between[1], false));
        weaker.push_back(between(action, action.between[1], action.between[0], false));
    }
}

// Without one of those named.
std::vector<Selector> fewer(Selector const& selector)
{
    std::vector<Selector> all;
    for (std::size_t i = 0; selector.terms.size() > 1 && i < selector.terms.size(); ++i) {
        all.push_back(selector);
        all.back().terms.erase(all.back().terms.begin() + static_cast<std::ptrdiff_t>(i));
    }
    return all;
}

void add_fewer_targets(std::vector<Action>& weaker, Action const& action)
{
    for (Selector& less : fewer(action.target)) {
        weaker.push_back(action);
        weaker.back().target = std::move(less);
    }
    for (std::size_t side = 0; side < action.between.size(); ++side)
        for (Selector& less : fewer(action.between[side])) {
            weaker.push_back(action);
            weaker.back().between[side] = std::move(less);
        }
}

// Each setting left out, what is worst first; the last one stays.
template <class With, class Settings, class... Fields>
void add_without_settings(std::vector<Action>& weaker, Action const& action,
                          Fields Settings::*... fields)
{
    Settings const& from = std::get<With>(action.with).is;
    if ((std::size_t{(from.*fields).has_value()} + ...) < 2)
        return;
    auto const without = [&](auto field) {
        if (!(from.*field).has_value())
            return;
        weaker.push_back(action);
        (std::get<With>(weaker.back().with).is.*field).reset();
    };
    (without(fields), ...);
}

void add_plainer_details(std::vector<Action>& weaker, Action const& action)
{
    if (auto const* link = std::get_if<LinkDetails>(&action.with)) {
        add_without_settings<LinkDetails>(weaker, action, &LinkSettings::reset, &LinkSettings::loss,
                                          &LinkSettings::bandwidth, &LinkSettings::latency);
        if (link->is.latency && link->is.latency->kind != DurationSpec::Kind::constant)
            for (sim::Duration const latency : {100_ms, 1_s}) {
                weaker.push_back(action);
                std::get<LinkDetails>(weaker.back().with).is.latency =
                    DurationSpec::constant(latency);
            }
        else if (!link->is.latency)
            weaker.push_back(late(action));
    } else if (std::holds_alternative<DiskDetails>(action.with)) {
        add_without_settings<DiskDetails>(weaker, action, &DiskSettings::read, &DiskSettings::write,
                                          &DiskSettings::fsync);
    } else if (auto const* store = std::get_if<RemoteStoreDetails>(&action.with);
               store != nullptr && store->operations.size() != 1) {
        for (RemoteOperation const only : {RemoteOperation::copy, RemoteOperation::fetch,
                                           RemoteOperation::fetch_index, RemoteOperation::remove}) {
            weaker.push_back(action);
            std::get<RemoteStoreDetails>(weaker.back().with).operations = {only};
        }
    } else if (auto const* loss = std::get_if<PowerLossDetails>(&action.with);
               loss != nullptr && loss->model) {
        weaker.push_back(action);
        weaker.back().with = PowerLossDetails{};
    } else if (auto const* moves = std::get_if<ReassignDetails>(&action.with);
               moves != nullptr && moves->partitions.size() > 1) {
        for (std::size_t i = 0; i < moves->partitions.size(); ++i) {
            weaker.push_back(action);
            std::get<ReassignDetails>(weaker.back().with).partitions = {moves->partitions[i]};
        }
    }
}

std::vector<Action> weaker_than(Action const& action)
{
    std::vector<Action> weaker;
    switch (action.verb) {
    case Verb::disk_wipe:
    case Verb::power_loss:
        weaker = {late(action), as(action, Verb::pause), as(action, Verb::crash)};
        break;
    case Verb::crash:
    case Verb::shutdown:
        weaker = {late(action), as(action, Verb::pause)};
        break;
    case Verb::pause:
    case Verb::hold:
        weaker = {late(action)};
        break;
    case Verb::partition:
    case Verb::isolate:
        weaker = {late(action)};
        add_narrower_cuts(weaker, action);
        break;
    default:
        break;
    }
    if (!action.lasts)  // A crash without an end is no pause without one.
        std::erase_if(weaker, [&](Action const& one) { return one.verb != action.verb; });
    add_fewer_targets(weaker, action);
    add_plainer_details(weaker, action);
    return weaker;
}

// -- Times

// The nearest multiples, the coarsest first, of what is not one itself.
std::vector<sim::Duration> rounder(sim::Duration exact)
{
    std::vector<sim::Duration> all;
    for (sim::Duration const unit : {10_s, 5_s, 1_s, 500_ms, 100_ms, 10_ms, 1_ms, 1_us}) {
        if (exact.ns % unit.ns == 0)
            break;
        sim::Duration const down{exact.ns / unit.ns * unit.ns};
        bool const is_down_nearer = exact - down <= down + unit - exact;
        for (sim::Duration const near :
             {is_down_nearer ? down : down + unit, is_down_nearer ? down + unit : down})
            if (near.ns > 0 && std::find(all.begin(), all.end(), near) == all.end())
                all.push_back(near);
    }
    return all;
}

sim::Duration end_of_faults(Scenario const& scenario)
{
    sim::Duration last{};
    for (Step const& step : scenario.timeline)
        if (At const* const at = moment_of(step))
            last = std::max(last, at->at + length_of(step.action));
    return last;
}

void move(Scenario& scenario, std::size_t from, sim::Duration earlier)
{
    for (std::size_t i = from; i < scenario.timeline.size(); ++i)
        if (At* const at = moment_of(scenario.timeline[i]))
            at->at = std::max(at->at - earlier, sim::Duration{});
}

}  // namespace

sim::Duration length_of(Action const& action)
{
    return action.lasts ? action.lasts->value : sim::Duration{};
}

Scenario with_steps(Scenario const& scenario, std::vector<std::size_t> const& which)
{
    Scenario simpler = scenario;
    simpler.timeline.clear();
    for (std::size_t const i : which)
        simpler.timeline.push_back(scenario.timeline[i]);
    return simpler;
}

Simpler with_last_steps(Scenario const& scenario)
{
    std::vector<sim::Duration> moments;
    for (Step const& step : scenario.timeline)
        if (At const* const at = moment_of(step))
            moments.push_back(at->at);
    std::sort(moments.begin(), moments.end(), std::greater<>());
    Simpler all;
    for (std::size_t count = 1; count < moments.size(); count += (count + 1) / 2) {
        sim::Duration const from = moments[count - 1];
        if (from <= settled_in)
            break;
        Scenario simpler = scenario;
        std::erase_if(simpler.timeline, [&](Step& step) {
            At* const at = moment_of(step);
            if (at == nullptr)
                return false;
            // What is still under way begins with the others.
            std::optional<DurationSpec>& lasts = step.action.lasts;
            if (at->at < from && lasts && at->at + lasts->value > from) {
                lasts->value = at->at + lasts->value - from;
                at->at = from;
            }
            bool const is_over = at->at < from;
            at->at = at->at - from + settled_in;
            return is_over;
        });
        simpler.run.duration = scenario.run.duration - from + settled_in;
        all.push_back(std::move(simpler));
    }
    return all;
}

Simpler with_weaker_faults(Scenario const& scenario)
{
    Simpler all;
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i)
        for (Action& weaker : weaker_than(scenario.timeline[i].action)) {
            all.push_back(scenario);
            all.back().timeline[i].action = std::move(weaker);
        }
    return all;
}

Simpler with_less_waiting(Scenario const& scenario)
{
    Simpler all;
    // A cluster is up, and its clients have begun, well within the first of these.
    sim::Duration before{};
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
        At const* const at = moment_of(scenario.timeline[i]);
        if (at == nullptr)
            continue;
        sim::Duration const gap = at->at - before;
        std::vector<sim::Duration> const gaps =
            before == sim::Duration{} ? std::vector{5_s, 10_s, 20_s}
                                      : std::vector{1_s, 5_s, 10_s, sim::Duration{gap.ns / 2}};
        for (sim::Duration const wanted : gaps)
            if (wanted < gap && gap - wanted > 1_s) {
                // The time after the last step can decide which invariant is violated.
                for (bool const ends_earlier : {true, false}) {
                    all.push_back(scenario);
                    move(all.back(), i, gap - wanted);
                    if (ends_earlier)
                        all.back().run.duration = scenario.run.duration - (gap - wanted);
                }
            }
        before = at->at;
    }
    return all;
}

Simpler with_shorter_faults(Scenario const& scenario)
{
    Simpler all;
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
        std::optional<DurationSpec> const& lasts = scenario.timeline[i].action.lasts;
        if (!lasts || lasts->kind != DurationSpec::Kind::constant)
            continue;
        for (sim::Duration const wanted : {1_s, 5_s, 10_s, 20_s})
            if (wanted < lasts->value) {
                all.push_back(scenario);
                all.back().timeline[i].action.lasts = DurationSpec::constant(wanted);
            }
    }
    return all;
}

Simpler with_room_for_faults(Scenario const& scenario)
{
    sim::Duration const end = end_of_faults(scenario);
    if (end <= scenario.run.duration)
        return {};
    constexpr sim::Duration unit = 5_s;
    Scenario longer = scenario;
    longer.run.duration = sim::Duration{(end.ns + unit.ns - 1) / unit.ns * unit.ns};
    return {std::move(longer)};
}

Simpler with_rounder_times(Scenario const& scenario)
{
    Simpler all;
    // Everything at once, then one by one.
    for (sim::Duration const unit : {1_s, 100_ms}) {
        auto const round = [&](sim::Duration exact) {
            return sim::Duration{std::max((exact.ns + unit.ns / 2) / unit.ns, std::int64_t{1}) *
                                 unit.ns};
        };
        Scenario simpler = scenario;
        for (Step& step : simpler.timeline) {
            if (At* const at = moment_of(step))
                at->at = round(at->at);
            if (step.action.lasts && step.action.lasts->kind == DurationSpec::Kind::constant)
                step.action.lasts = DurationSpec::constant(round(step.action.lasts->value));
        }
        if (simpler != scenario)
            all.push_back(std::move(simpler));
    }
    if (scenario.run.duration % 5_s != 0_s)
        for (sim::Duration const length : rounder(scenario.run.duration)) {
            all.push_back(scenario);
            all.back().run.duration = length;
        }
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
        Step const& step = scenario.timeline[i];
        if (At const* const at = moment_of(step))
            for (sim::Duration const when : rounder(at->at)) {
                all.push_back(scenario);
                moment_of(all.back().timeline[i])->at = when;
            }
        if (step.action.lasts && step.action.lasts->kind == DurationSpec::Kind::constant)
            for (sim::Duration const length : rounder(step.action.lasts->value)) {
                all.push_back(scenario);
                all.back().timeline[i].action.lasts = DurationSpec::constant(length);
            }
    }
    return all;
}

Simpler with_sooner_end(Scenario const& scenario, std::optional<sim::Instant> failed)
{
    Scenario simpler = scenario;
    sim::Duration last{};
    if (failed) {
        last = *failed - sim::Instant{};
        std::erase_if(simpler.timeline, [&](Step const& step) {
            return moment_of(step) != nullptr && moment_of(step)->at > last;
        });
    } else
        last = end_of_faults(scenario);
    Simpler all;
    for (sim::Duration const unit : {5_s, 10_s, 30_s}) {
        simpler.run.duration = sim::Duration{(last.ns / unit.ns + 1) * unit.ns};
        // What fails while everything is being healed reads better when it fails before.
        bool const is_too_late = failed && scenario.run.duration <= last;
        if (simpler.run.duration < scenario.run.duration || is_too_late)
            all.push_back(simpler);
    }
    if (all.empty() && simpler.timeline.size() < scenario.timeline.size()) {
        simpler.run.duration = scenario.run.duration;
        all.push_back(std::move(simpler));
    }
    return all;
}

}  // namespace odradek::kafka::shrink
