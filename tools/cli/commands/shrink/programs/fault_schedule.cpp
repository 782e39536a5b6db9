#include "tools/cli/commands/shrink/programs/fault_schedule.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "model/analysis/explain/planned_end.h"
#include "model/analysis/shrink/simpler.h"
#include "model/analysis/shrink/written_out.h"
#include "model/base/catalog/vocabulary.h"
#include "model/scenario/conditions/matching.h"
#include "tools/cli/report/explanation/program_trace.h"

namespace odradek::cli {

namespace {

// Lets a program read further input, and commit it, before the feed stops.
constexpr sim::Duration time_after_faults{10'000'000'000};

// Timeline steps and then chaos faults, as Deed::step numbers them.
kafka::Step declared_step(kafka::Scenario const& scenario, std::size_t number)
{
    if (number < scenario.timeline.size())
        return scenario.timeline[number];
    kafka::Step step;
    if (std::size_t const index = number - scenario.timeline.size();
        scenario.chaos && index < scenario.chaos->faults.size()) {
        kafka::Fault const& fault = scenario.chaos->faults[index];
        step.action = fault.action;
        if (fault.when)
            step.trigger = kafka::When{*fault.when};
    }
    return step;
}

kafka::EventCondition* request_trigger(kafka::Step& step)
{
    auto* const when = std::get_if<kafka::When>(&step.trigger);
    auto* const event =
        when != nullptr ? std::get_if<kafka::EventCondition>(&when->when.is) : nullptr;
    return event != nullptr && kafka::event_has(event->event, kafka::EventRow::of_request)
               ? event
               : nullptr;
}

std::int64_t requests_before(RequestTimes const& request_times,
                             kafka::EventCondition const& trigger, sim::Instant time)
{
    std::vector<sim::Instant> const& times = request_times.at({trigger.event, trigger.where});
    return std::lower_bound(times.begin(), times.end(), time) - times.begin();
}

bool is_setup_action(kafka::Verb verb)
{
    using kafka::Verb;
    return verb == Verb::create_topic || verb == Verb::add_partitions || verb == Verb::config ||
           verb == Verb::update_features || verb == Verb::set_workload;
}

// A role, such as a partition's leader, stays right when earlier faults are removed.
bool is_repeatable_role(kafka::Selector const& selector, bool keeps_trigger)
{
    return !kafka::shrink::is_random(selector) &&
           (keeps_trigger || std::none_of(selector.terms.begin(), selector.terms.end(),
                                          [](kafka::SelectorTerm const& term) {
                                              return term.kind == kafka::SelectorKind::there ||
                                                     term.kind == kafka::SelectorKind::requester;
                                          }));
}

void round_step_times(kafka::Step& step)
{
    auto const round_up = [](sim::Duration& time) {
        constexpr std::int64_t unit = 1'000'000;
        time.ns = (time.ns + unit - 1) / unit * unit;
    };
    if (auto* const at = std::get_if<kafka::At>(&step.trigger))
        round_up(at->at);
    if (step.action.lasts)
        round_up(step.action.lasts->value);
}

sim::Duration in_whole_seconds(sim::Duration time) { return {time.ns - time.ns % 1'000'000'000}; }

}  // namespace

void record_request_times(kafka::Cluster& cluster, RequestTimes& times)
{
    std::vector<std::pair<kafka::EventMatcher, std::vector<sim::Instant>*>> triggers;
    for (auto& [trigger, list] : times) {
        list.clear();
        triggers.emplace_back(
            kafka::EventMatcher(kafka::EventCondition{trigger.first, trigger.second}), &list);
    }
    cluster.listen_to_facts([&](kafka::check::Fact const& observed) {
        for (auto const& [trigger, list] : triggers)
            if (trigger.matches(observed.is, cluster.names()))
                list->push_back(observed.time);
    });
    cluster.run_until(cluster.heal_time());
    cluster.listen_to_facts({});
}

FaultSchedule::FaultSchedule(std::shared_ptr<kafka::Scenario const> const& recorded,
                             std::uint64_t seed, kafka::Finding const& violation,
                             std::optional<std::size_t> setup_steps)
    : decisive_(
          decisive_times(evidence_times(violation), kafka::explain::planned_settle(*recorded)))
{
    std::size_t const declared =
        recorded->timeline.size() + (recorded->chaos ? recorded->chaos->faults.size() : 0);
    for (std::size_t number = 0; number < declared; ++number)
        if (kafka::Step step = declared_step(*recorded, number);
            auto const* const trigger = request_trigger(step))
            requests_.try_emplace({trigger->event, trigger->where});
    kafka::Cluster cluster(recorded, seed);
    record_request_times(cluster, requests_);

    base_ = kafka::shrink::written_out(cluster, seed);
    base_.external.reset();
    base_.timeline = recorded->timeline;
    base_.timeline.resize(setup_steps.value_or(0));
    for (kafka::Workload const& workload : base_.workloads)
        setup_end_ = std::max(setup_end_, sim::Instant{} + workload.start);
    std::set<std::string> ids;
    for (kafka::Deed const& applied : effective_actions(cluster)) {
        if (kafka::shrink::came_to_nothing(applied, declared_step(*recorded, applied.step).action))
            continue;
        AppliedFault fault = applied_fault(applied, cluster);
        if (!ids.insert(fault.step.id).second)
            fault.step.id.clear();
        bool const is_setup = setup_steps ? applied.step < *setup_steps
                                          : !applied.chaos && is_setup_action(applied.action.verb);
        if (!is_setup) {
            faults_.push_back(std::move(fault));
            continue;
        }
        setup_end_ = std::max(setup_end_, applied.at);
        if (!setup_steps)
            base_.timeline.push_back(std::move(fault.step));
    }
    if (!setup_steps)
        add_pending_setup(cluster);
    for (kafka::Step const& step : base_.timeline)
        if (auto const* const at = std::get_if<kafka::At>(&step.trigger))
            setup_end_ = std::max(setup_end_, sim::Instant{} + at->at);
}

// A program that does not fail early still needs the later setup steps.
void FaultSchedule::add_pending_setup(kafka::Cluster const& cluster)
{
    std::vector<kafka::Step> const& timeline = cluster.scenario().timeline;
    for (std::size_t number = 0; number < timeline.size(); ++number)
        if (is_setup_action(timeline[number].action.verb) &&
            !std::holds_alternative<kafka::After>(timeline[number].trigger) &&
            std::none_of(cluster.deeds().begin(), cluster.deeds().end(),
                         [&](kafka::Deed const& applied) { return applied.step == number; }))
            base_.timeline.push_back(timeline[number]);
}

FaultSchedule::AppliedFault FaultSchedule::applied_fault(kafka::Deed const& applied,
                                                         kafka::Cluster const& cluster) const
{
    AppliedFault fault{
        {"", kafka::At{applied.at - sim::Instant{}}, applied.action, {}}, applied.at, applied.at};
    kafka::Action& action = fault.step.action;
    if (action.lasts) {
        fault.end = applied.undone.value_or(cluster.heal_time());
        // A fault that was active when the run failed must outlast that time.
        if (action.lasts->kind != kafka::DurationSpec::Kind::constant)
            action.lasts = kafka::DurationSpec::constant(
                applied.undone ? std::max(fault.end - applied.at, sim::Duration{1})
                               : fault.end - applied.at + time_after_faults);
    }
    kafka::Step declared = declared_step(cluster.scenario(), applied.step);
    if (declared.action.verb != action.verb)
        return fault;  // The restart of a server that the fault halted.
    fault.step.id = declared.id;
    kafka::EventCondition* const trigger = request_trigger(declared);
    if (trigger != nullptr) {
        trigger->count = requests_before(requests_, *trigger, applied.at + sim::Duration{1});
        fault.step.trigger = kafka::When{{*trigger}};
    }
    if (is_repeatable_role(declared.action.target, trigger != nullptr))
        action.target = declared.action.target;
    if (std::all_of(declared.action.between.begin(), declared.action.between.end(),
                    [&](kafka::Selector const& side) {
                        return is_repeatable_role(side, trigger != nullptr);
                    }))
        action.between = declared.action.between;
    return fault;
}

std::vector<std::size_t> FaultSchedule::ranking() const
{
    // Among the faults that were active at a decisive time, the most recent one comes first.
    auto const distance = [&](std::size_t index) {
        AppliedFault const& fault = faults_[index];
        return weighted_distance(decisive_, fault.begin, fault.end) +
               weighted_distance(decisive_, fault.begin, fault.begin) / 4;
    };
    std::vector<std::size_t> order(faults_.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::stable_sort(order.begin(), order.end(),
                     [&](std::size_t a, std::size_t b) { return distance(a) < distance(b); });
    return order;
}

kafka::shrink::Subset FaultSchedule::prefix() const
{
    kafka::shrink::Subset kept;
    for (std::size_t i = 0;
         i < faults_.size() && faults_[i].begin <= *decisive_.rbegin() + time_after_faults; ++i)
        kept.push_back(i);
    return kept;
}

sim::Instant FaultSchedule::last_needed_time(kafka::shrink::Subset const& kept) const
{
    sim::Instant last = setup_end_;
    for (std::size_t const index : kept)
        last = std::max(last, faults_[index].end);
    for (sim::Instant const time : decisive_)
        if (time < sim::Instant{} + base_.run.duration)
            last = std::max(last, time);
    return last;
}

kafka::Scenario FaultSchedule::scenario_with(kafka::shrink::Subset const& kept, Timing timing,
                                             RequestTimes const& without_faults) const
{
    kafka::Scenario scenario = base_;
    // Chaos applies a fault one nanosecond after its trigger.
    sim::Instant const first =
        kept.empty() ? sim::Instant{} : faults_[kept.front()].begin - sim::Duration{1};
    sim::Duration const shift =
        timing == Timing::early_start
            ? in_whole_seconds(
                  std::max(first - (setup_end_ + kafka::shrink::settled_in), sim::Duration{}))
            : sim::Duration{};
    for (std::size_t const index : kept) {
        kafka::Step& step = scenario.timeline.emplace_back(faults_[index].step);
        if (auto* const at = std::get_if<kafka::At>(&step.trigger))
            at->at = at->at - shift;
        if (auto* const trigger = request_trigger(step);
            trigger != nullptr && (kept.front() != 0 || shift.ns != 0))
            trigger->count += requests_before(without_faults, *trigger, first - shift) -
                              requests_before(requests_, *trigger, first);
        if (timing == Timing::early_start)
            round_step_times(step);
    }
    if (timing != Timing::unchanged)
        scenario.run.duration = std::min(
            scenario.run.duration - shift,
            in_whole_seconds(last_needed_time(kept) - sim::Instant{} - shift + time_after_faults));
    return scenario;
}

}  // namespace odradek::cli
