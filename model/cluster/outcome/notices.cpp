#include "model/cluster/outcome/notices.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/external/setup.h"
#include "model/base/words/name.h"
#include "model/cluster/differences.h"
#include "model/cluster/external/initial_state.h"
#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/outcome/call_notices.h"
#include "model/cluster/outcome/deciding_settings.h"
#include "model/cluster/outcome/network_results.h"
#include "model/cluster/outcome/results.h"
#include "model/cluster/process.h"
#include "model/cluster/scaling/scaling_report.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka {

namespace {

bool is_optional_step(Script const& script, std::uint32_t wanted)
{
    bool is_optional = false;
    script.for_each_step([&](std::uint32_t number, Step const& step) {
        is_optional = is_optional || (number == wanted && step.optional);
    });
    return is_optional;
}

std::string refusal_text(Error error, std::string const& message)
{
    return message.empty() ? to_string(error) : fmt::format("{} ({})", to_string(error), message);
}

}  // namespace

// "truncation=high-watermark" for each switch that differs from the scenario's Kafka version.
static std::vector<std::string> protocol_overrides(Scenario const& scenario)
{
    std::vector<std::string> overrides;
    ProtocolSwitches const released = default_switches(scenario.run.kafka);
    for (Switch const& protocol_switch : all_switches())
        if (std::size_t const value = protocol_switch.get(scenario.protocol);
            value != protocol_switch.get(released))
            overrides.push_back(
                fmt::format("{}={}", protocol_switch.name, protocol_switch.values[value].name));
    return overrides;
}

bool has_topics(std::vector<std::string> const& topics, Situation const& cluster)
{
    return has_topics(topics, cluster.scenario, cluster.image());
}

namespace {

class Notices {
public:
    Notices(RunHistory const& history, RunResult const& result, Situation const& cluster)
        : history_(history), result_(result), cluster_(cluster)
    {
    }

    Findings all();

private:
    void notice(std::string name, std::string about, std::string message, bool inconclusive)
    {
        notices_.push_back(
            Finding::notice(std::move(name), std::move(about), std::move(message), inconclusive));
    }
    void notice_topics();
    void notice_refusals();
    void notice_unfinished_steps();
    void notice_lowered_replication();
    void notice_protocol();

    RunHistory const& history_;
    RunResult const& result_;
    Situation const& cluster_;
    Findings notices_;
};

// The admin client's first requests create the topics, in scenario order.
void Notices::notice_topics()
{
    std::vector<AdminResult> const& results =
        cluster_.engine.process(cluster_.roster.admin()).as<Admin>()->results();
    InitialState const* const restored = initial_state_of(cluster_.scenario);
    if (restored != nullptr)
        notice("restored", "",
               fmt::format("the run began with {} from an earlier run; the checkers attribute "
                           "these records to the client `restored`",
                           restored->summary()),
               false);
    auto const existed = [&](Error error) {
        return error == Error::none ||
               (restored != nullptr && error == Error::topic_already_exists);
    };
    for (std::size_t i = 0; i < cluster_.scenario.topics.size(); ++i) {
        std::string const& name = cluster_.scenario.topics[i].name;
        if (has_topics({name}, cluster_) || (i < results.size() && existed(results[i].error)))
            continue;
        notice("topic-not-created", name,
               fmt::format("topic {} was never created: {}", name,
                           i < results.size() ? refusal_text(results[i].error, results[i].message)
                                              : "no controller responded"),
               true);
    }
}

// A client can recreate a deleted topic before the step does. That is harmless if the result is the
// same.
bool was_recreated_as_requested(Action const& action, Situation const& cluster)
{
    auto const* const details = std::get_if<CreateTopicDetails>(&action.with);
    if (details == nullptr)
        return false;
    Topic const& wanted = details->topic;
    auto const topic = cluster.image().topic(std::string_view(wanted.name));
    return topic && std::ranges::count(cluster.names.topics(), wanted.name) > 1 &&
           wanted.config.empty() && wanted.assignment.empty() &&
           topic->partition_count() == wanted.partitions &&
           std::ssize(topic->partition(0).replicas) == wanted.replication_factor;
}

void Notices::notice_refusals()
{
    auto const add = [&](Asked const& origin, std::string const& message) {
        notice("step-refused", "", step_label(history_.steps.script, origin) + " " + message,
               !is_optional_step(history_.steps.script, origin.step));
        notices_.back().step = origin.step;
    };
    std::vector<AdminResult> const& results =
        cluster_.engine.process(cluster_.roster.admin()).as<Admin>()->results();
    for (auto const& [number, origin] : history_.operators.requests()) {
        if (number >= results.size()) {
            add(origin, "received no response before the run ended");
            continue;
        }
        AdminResult const& result = results[number];
        if (result.error == Error::topic_already_exists &&
            was_recreated_as_requested(history_.steps.script.action(origin.step), cluster_))
            continue;
        if (result.error == Error::request_timed_out)
            add(origin, "timed out, so its outcome is unknown");
        // ELECTION_NOT_NEEDED means that the desired replica already leads.
        else if (result.error != Error::none && result.error != Error::election_not_needed)
            add(origin, "was rejected: " + refusal_text(result.error, result.message));
    }
    for (auto const& [origin, reason] : history_.operators.refused())
        add(origin, "was rejected: " + reason);
}

void Notices::notice_unfinished_steps()
{
    // A restart waits for full ISRs. List the under-replicated partitions, so that their cause is
    // also attributed to the unfinished restart.
    for (Finding& restart : notices_)
        if (restart.name == "step-unfinished" && restart.is_doubt() && !cluster_.scenario.external)
            for (PartitionResult const& partition : result_.partitions)
                if (partition.controller.isr.size() < partition.controller.replicas.size())
                    restart.shortfalls.push_back({partition.name, {}});
    for (NodeId const node : cluster_.roster.servers())
        if (history_.steps.processes[node].stopping && cluster_.engine.running(node))
            notice(
                "step-unfinished", "",
                fmt::format("{} was still shutting down when the run ended", cluster_.name(node)),
                true);
    std::vector<std::string> moving;
    cluster_.image().for_each_partition([&](TopicPartition id, PartitionRegistration const& state) {
        if (state.reassigning())
            moving.push_back(fmt::format("{} (adding {}, removing {}, ISR {})",
                                         cluster_.names.partition(id), sim::print(state.adding),
                                         sim::print(state.removing), sim::print(state.isr)));
    });
    if (moving.empty())
        return;
    // Only a reassignment in the timeline makes the run inconclusive; a random one does not.
    std::optional<std::uint32_t> requested;
    for (Deed const& step : history_.steps.applied)
        if (!step.chaos && step.action.verb == Verb::reassign)
            requested = step.step;
    notice("step-unfinished", "",
           fmt::format("the reassignment of {}{} was not complete when the run ended", moving[0],
                       moving.size() == 1 ? "" : fmt::format(" and {} more", moving.size() - 1)),
           requested && !is_optional_step(history_.steps.script, *requested));
    notices_.back().step = requested;
}

// Kafka accepts a plan that omits replicas, and then reports the partition as fully replicated.
void Notices::notice_lowered_replication()
{
    for (auto const& [id, initial] : history_.limits.initial_replication_factors) {
        auto const topic = cluster_.image().topic(id);
        std::int64_t partitions = 0;
        std::size_t fewest = initial;
        for (std::int32_t i = 0; topic && i < topic->partition_count(); ++i)
            if (std::size_t const count = topic->partition(i).replicas.size();
                count != 0 && count < initial) {
                ++partitions;
                fewest = std::min(fewest, count);
            }
        if (partitions != 0)
            notice("replication-factor-lowered", topic->name(),
                   fmt::format("a reassignment lowered the replication factor of topic {} from {} "
                               "to {}, in {}",
                               topic->name(), initial, fewest, count_text(partitions, "partition")),
                   false);
    }
}

void Notices::notice_protocol()
{
    if (auto const switches = protocol_overrides(cluster_.scenario); !switches.empty())
        notice("protocol-differs", "",
               fmt::format("the protocol differs from Kafka {}: {}",
                           to_string(cluster_.scenario.run.kafka), fmt::join(switches, ", ")),
               false);
}

Findings Notices::all()
{
    notice_topics();
    notice_refusals();
    add_step_notices(history_.steps, cluster_, notices_);
    add_call_notices(history_.steps, cluster_, notices_);
    notice_unfinished_steps();
    add_unfired_fault_notices(history_.steps.script, history_.request_faults, notices_);
    for (std::string const& name : cluster_.scenario.expect.in_code)
        notices_.push_back(Finding::doubt(
            property_missing_notice, name,
            fmt::format("the property {:?} is written in code, so this file alone cannot check it; "
                        "add it to a Simulation of the file if it reads only the view, or else "
                        "rerun its test with the original scenario and seed",
                        name)));
    notice_lowered_replication();
    notice_protocol();
    add_workload_notices(result_, cluster_, notices_);
    add_connection_notices(history_.steps.applied, cluster_, notices_);
    for (auto const& more : {history_.incidents.notices(), history_.saturation.notices(cluster_),
                             difference_notices(history_, result_, cluster_)})
        notices_.insert(notices_.end(), more.begin(), more.end());
    for (Finding& notice : notices_of_records(
             {cluster_.scenario, cluster_.names, cluster_.image(), history_.judges}, result_))
        notices_.push_back(std::move(notice));
    add_capacity_notices(history_, cluster_, notices_);
    add_cleanup_notices(history_, cluster_, notices_);
    return std::move(notices_);
}

}  // namespace

std::string step_label(Script const& script, Asked const& step)
{
    return fmt::format("the {} step at {}", to_string(script.action(step.step).verb),
                       words::brief(step.at - sim::Instant{}));
}

// A step that did not take effect. That decides nothing if it is optional, or only prints a text.
static Finding step_notice(char const* name, std::uint32_t number, Step const& step,
                           std::string text, FindingKind kind)
{
    Finding notice = Finding::note(name, step.id, std::move(text));
    notice.step = number;
    notice.place = place_text(step.source);
    if (!step.optional && verb_row(step.action.verb).mechanism != Mechanism::annotation)
        notice.kind = kind;
    if (notice.is_doubt())
        notice.what = fmt::format(R"({}{}; correct it, or add "optional": true)",
                                  notice.place.empty() ? "" : notice.place + ": ", notice.what);
    return notice;
}

static char const* reason_for_no_effect(Verb verb)
{
    switch (verb) {
    case Verb::heal:
        return "no matching fault was active";
    case Verb::resume:
        return "its target was not paused";
    case Verb::bounce:
        return "a fault kept its target down";
    default:
        return "its target was not running";
    }
}

void add_unfired_fault_notices(Script const& script, RequestFaults const& faults, Findings& notices)
{
    auto const& fired = faults.fired();
    script.for_each_step([&](std::uint32_t number, Step const& step) {
        if (fired.contains(number) && fired.at(number) == 0)
            notices.push_back(
                step_notice("step-met-nobody", number, step,
                            fmt::format("the {} step never fired, because no {} request matched it",
                                        to_string(step.action.verb),
                                        std::get<DropDetails>(step.action.with).request_name()),
                            FindingKind::inconclusive));
    });
}

// The budget skips some faults in every run. This reports those that it can never admit, and a run
// in which it let no fault take a process down.
static void add_skipped_fault_notice(TimelineState const& steps, Chaos const& chaos,
                                     Findings& notices)
{
    // Our choice: fewer attempts may all be skipped by chance.
    constexpr std::uint64_t many_attempts = 5;
    auto const disables = [&](std::uint32_t step) {
        return verb_row(steps.script.action(step).verb).has(VerbRow::disables);
    };
    std::set<std::uint32_t> injected;
    for (Deed const& step : steps.applied)
        if (step.chaos)
            injected.insert(step.step);
    std::uint64_t attempts = 0;
    for (auto const& [step, skipped] : steps.skipped)
        attempts += disables(step) ? skipped.times : 0;
    bool const is_starved =
        !chaos.swarm && attempts >= many_attempts && std::ranges::none_of(injected, disables);
    std::map<std::string, std::set<std::string_view>> verbs;  // By target and limit.
    for (auto const& [step, skipped] : steps.skipped) {
        if (injected.contains(step) || (skipped.limit.empty() && !(is_starved && disables(step))))
            continue;
        Action const& action = steps.script.action(step);
        Selector const& target = action.between.empty() ? action.target : action.between.front();
        verbs[fmt::format("{} (chaos.budget{}{})", to_string(target),
                          skipped.limit.empty() ? "" : ".", skipped.limit)]
            .insert(to_string(action.verb));
    }
    std::vector<std::string> parts;
    for (auto const& [target, names] : verbs)
        parts.push_back(fmt::format("{} of {}", fmt::join(names, ", "), target));
    if (!parts.empty())
        notices.push_back(
            Finding::note("fault-never-injected", "",
                          fmt::format("chaos could not inject {}", fmt::join(parts, "; "))));
}

void add_step_notices(TimelineState const& steps, Situation const& layout, Findings& notices)
{
    if (auto const& chaos = layout.scenario.chaos) {
        add_skipped_fault_notice(steps, *chaos, notices);
        if (!chaos->faults.empty() && std::ranges::none_of(steps.applied, [](Deed const& step) {
                return step.chaos && step.had_effect;
            })) {
            Finding& idle =
                notices.emplace_back(Finding::note("chaos-idle", "", "chaos injected no fault"));
            idle.kind = FindingKind::unreached;
            idle.place = place_text(chaos->source);
        }
    }
    std::map<std::uint32_t, Deed const*> first_runs;
    std::set<std::uint32_t> had_target;
    std::set<std::uint32_t> had_effect;
    for (Deed const& applied : steps.applied) {
        first_runs.try_emplace(applied.step, &applied);
        if (applied.had_effect)
            had_effect.insert(applied.step);
        auto const& sides = applied.action.between;
        if (!applied.action.target.empty() ||
            (!sides.empty() &&
             std::ranges::none_of(sides, [](Selector const& side) { return side.empty(); })))
            had_target.insert(applied.step);
    }
    steps.script.for_each_step([&](std::uint32_t number, Step const& step) {
        std::string const name =
            fmt::format("the {} step{}", to_string(step.action.verb),
                        step.id.empty() ? "" : fmt::format(" \"{}\"", step.id));
        bool const waits = std::holds_alternative<When>(step.trigger) ||
                           std::holds_alternative<After>(step.trigger);
        // A test of a served cluster answers for the steps that it adds. A property test draws its
        // steps at random, so some have no effect.
        bool const is_added = number >= steps.script.first_fault();
        FindingKind const missed =
            layout.scenario.external && is_added ? FindingKind::note : FindingKind::unreached;
        auto const add = [&](char const* notice, std::string const& text, FindingKind kind) {
            notices.push_back(step_notice(notice, number, step, name + text, kind));
        };
        auto const first = first_runs.find(number);
        if (first == first_runs.end()) {
            if (waits)
                add("step-never-came", " never ran because its trigger did not fire", missed);
            else if (layout.scenario.external)
                add("step-unfinished",
                    layout.scenario.has_program_workload()
                        ? " never ran because the programs ended before its time"
                        : " never ran because the server stopped before its time",
                    FindingKind::inconclusive);
            else
                add("step-never-came", " never ran because run.duration ended before its time",
                    missed);
        } else if ((!step.action.target.empty() || !step.action.between.empty()) &&
                   !had_target.contains(number)) {
            add("step-met-nobody",
                fmt::format(" at {} found no target: no process matched {}",
                            to_string(first->second->at),
                            step.action.target.empty() ? "one side of \"between\""
                                                       : to_string(step.action.target)),
                FindingKind::inconclusive);
        } else if (!had_effect.contains(number)) {
            add("step-without-effect",
                fmt::format(" at {} had no effect, because {}", to_string(first->second->at),
                            reason_for_no_effect(step.action.verb)),
                is_added ? FindingKind::note : missed);
        }
    });
    auto const add_unfinished = [&](Asked const& step, std::string const& text, bool is_untried) {
        notices.push_back(
            Finding::notice("step-unfinished", "", step_label(steps.script, step) + text,
                            is_untried && !is_optional_step(steps.script, step.step)));
        notices.back().step = step.step;
    };
    for (Restarts::Unfinished const& restart : steps.restarts.unfinished())
        add_unfinished(restart.by, restart.text(layout.name(restart.node)), restart.skips_work);
    for (TimelineState::BlockedStep const& step : steps.blocked)
        add_unfinished(step.by,
                       fmt::format(" did not finish: it waited for {}, which no step repairs. Only "
                                   "the final healing of the run let it continue",
                                   layout.name(step.server)),
                       true);
    for (Scaling const& scaling : steps.scalings.all())
        if (!scaling.is_over() && !scaling.awaited_broker)
            add_unfinished(scaling.by,
                           " was still " + progress_text(scaling) + " when the run ended", true);
    for (Restarts::Round const& round : steps.restarts.rounds())
        if (!round.reconciliation.first_failure.empty())
            notices.push_back(Finding::note("reconciliation-failed", "",
                                            "a reconciliation of " +
                                                step_label(steps.script, round.by) +
                                                " failed: " + round.reconciliation.first_failure));
}

Findings notices_of(RunHistory const& history, RunResult const& result, Situation const& cluster)
{
    Findings notices = Notices(history, result, cluster).all();
    // These two are not among known_notices(), so no scenario can allow them.
    if (auto const& setup = cluster.scenario.external; setup && !setup->recording_gap.empty())
        notices.insert(notices.begin(),
                       Finding::doubt("recording-incomplete", "", setup->recording_gap));
    if (!cluster.scenario.external && cluster.scenario.has_program_workload())
        notices.insert(notices.begin(),
                       Finding::doubt("programs-not-tested", "",
                                      "no program was started; use `odradek test`"));
    return notices;
}

}  // namespace odradek::kafka
