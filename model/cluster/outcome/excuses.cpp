#include "model/cluster/outcome/excuses.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <string>

#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/protocol/share_state.h"
#include "model/base/protocol/transaction_state.h"
#include "model/cluster/outcome/control_run.h"
#include "model/cluster/outcome/results.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka {

namespace {

// The kinds of error that different faults cause.
enum class FaultEffect : std::uint8_t { outage, wrong_time, denied_access, none };

FaultEffect effect_behind(check::Attempt const& attempt)
{
    switch (attempt.error) {
    case Error::message_too_large:
    case Error::record_list_too_large:
    case Error::invalid_record:
    case Error::invalid_required_acks:
    case Error::invalid_topic_exception:
    case Error::unsupported_compression_type:
    case Error::unsupported_for_message_format:
        return FaultEffect::none;
    case Error::invalid_timestamp:
        return FaultEffect::wrong_time;
    case Error::cluster_authorization_failed:
    case Error::group_authorization_failed:
    case Error::topic_authorization_failed:
    case Error::transactional_id_authorization_failed:
    case Error::sasl_authentication_failed:
        return FaultEffect::denied_access;
    default:
        return FaultEffect::outage;
    }
}

// Empty if the workload has no transactions.
// The workloads, topics and servers whose faults can make a workload fail.
class WorkloadDependencies {
public:
    WorkloadDependencies(Workload const& workload, ExcuseInputs const& run)
    {
        std::string const group = group_id_of(workload);
        std::string const id = transactional_id_of(workload);
        for (Workload const& other : run.scenario.workloads)
            if (&other == &workload || (!group.empty() && group_id_of(other) == group) ||
                (!id.empty() && transactional_id_of(other) == id))
                add(other);
        if (!group.empty())
            topics_.emplace(consumer_offsets_topic_name);
        if (!group.empty() &&
            !run.names.topic_ids(std::string{remote_log_metadata_topic_name}).empty())
            topics_.emplace(remote_log_metadata_topic_name);
        if (!id.empty())
            topics_.emplace(transaction_state_topic_name);
        // Any broker can be the controller, or can have prevented the creation of a topic.
        needs_all_brokers_ =
            run.scenario.cluster.zookeeper || run.scenario.cluster.controllers.combined;
        for (std::string const& name : topics_) {
            needs_all_brokers_ |= !run.brokers.contains(run.names.topic_id(name));
            for (TopicId const topic : run.names.topic_ids(name))
                if (auto const found = run.brokers.find(topic); found != run.brokers.end())
                    brokers_.insert(found->second.begin(), found->second.end());
        }
    }

    // All programs and services together, with the workloads that share their groups or feed them.
    WorkloadDependencies(Scenario const& scenario, ProgramUsage const& usage)
        : topics_(usage.named_topics), needs_all_brokers_(true)
    {
        topics_.insert(usage.written_topics.begin(), usage.written_topics.end());
        for (Workload const& other : scenario.workloads) {
            bool is_needed = std::holds_alternative<ExternalWorkload>(other.is) ||
                             usage.groups.contains(group_of(other));
            for (std::string const& topic : declared_outputs(other)) {
                topics_.insert(topic);
                is_needed |= usage.named_topics.contains(topic);
            }
            if (is_needed)
                workloads_.insert(other.name);
        }
    }

    void add_all_brokers() { needs_all_brokers_ = true; }

    bool are_affected_by(Action const& action) const
    {
        if (auto const* const deletion = std::get_if<DeleteTopicDetails>(&action.with))
            return topics_.contains(deletion->topic);
        auto const is_needed = [&](Selector const& nodes) {
            return std::ranges::any_of(nodes.terms,
                                       [&](SelectorTerm const& term) { return contains(term); });
        };
        if (!action.between.empty())
            return std::ranges::count_if(action.between, is_needed) >=
                   (action.between.size() == 1 ? 1 : 2);
        if (action.target.empty())
            return verb_row(action.verb).targets.target != VerbTargets::Field::required;
        return is_needed(action.target);
    }

private:
    void add(Workload const& workload)
    {
        workloads_.insert(workload.name);
        if (auto const* const producer = std::get_if<ProducerWorkload>(&workload.is)) {
            topics_.insert(producer->topics.begin(), producer->topics.end());
        } else if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is)) {
            topics_.insert(transform->topics.begin(), transform->topics.end());
            topics_.insert(transform->to.begin(), transform->to.end());
        } else if (auto const* const reader = std::get_if<ReaderWorkload>(&workload.is)) {
            topics_.insert(reader->topics.begin(), reader->topics.end());
            if (reader->share)
                topics_.emplace(share_state_topic_name);
        }
    }

    // The term is one of an applied step, so it names a process or all servers of one role.
    bool contains(SelectorTerm const& term) const
    {
        if (term.kind == SelectorKind::client || term.kind == SelectorKind::service)
            return workloads_.contains(term.name);
        if (term.kind == SelectorKind::broker || term.kind == SelectorKind::directory)
            return needs_all_brokers_ || !term.first || brokers_.contains(BrokerId{*term.first});
        return true;
    }

    std::set<std::string> workloads_;
    std::set<std::string> topics_;
    std::set<BrokerId> brokers_;
    bool needs_all_brokers_{false};
};

// An applied action names each node, or all of a kind.
bool selects_all_of(Selector const& selector, Selector const& others)
{
    auto const has_kind = [&](SelectorKind kind) {
        return std::ranges::contains(selector.terms, kind, &SelectorTerm::kind);
    };
    return !others.empty() && std::ranges::all_of(others.terms, [&](SelectorTerm const& term) {
        return std::ranges::contains(selector.terms, term) ||
               (term.kind == SelectorKind::broker && has_kind(SelectorKind::brokers)) ||
               (term.kind == SelectorKind::zookeeper && has_kind(SelectorKind::zookeepers)) ||
               (term.kind == SelectorKind::controller && has_kind(SelectorKind::controllers));
    });
}

// A `heal` repairs the links from and to its targets.
bool heals_all_links(Selector const& healed, Action const& fault)
{
    auto const is_left_out = [&](Selector const& side) { return !selects_all_of(healed, side); };
    if (healed.empty() || fault.between.empty())
        return healed.empty() || !is_left_out(fault.target);
    return std::ranges::count_if(fault.between, is_left_out) <= 1 ||
           (!fault.symmetric && !is_left_out(fault.between.front()));
}

bool repairs_fault(Action const& repair, Deed const& applied)
{
    Action const& fault = applied.action;
    if (auto const* const deletion = std::get_if<DeleteTopicDetails>(&fault.with)) {
        auto const* const creation = std::get_if<CreateTopicDetails>(&repair.with);
        return creation != nullptr && creation->topic.name == deletion->topic;
    }
    if (verb_row(fault.verb).mechanism == Mechanism::links) {
        auto const* const heal = std::get_if<HealDetails>(&repair.with);
        return repair.verb == Verb::heal &&
               (heal == nullptr || heal->step.empty() || heal->step == applied.id) &&
               heals_all_links(repair.target, fault);
    }
    bool const stops = fault.verb == Verb::crash || fault.verb == Verb::shutdown ||
                       fault.verb == Verb::power_loss || fault.verb == Verb::disk_wipe;
    return selects_all_of(repair.target, fault.target) &&
           ((stops && repair.verb == Verb::restart) ||
            (fault.verb == Verb::pause && repair.verb == Verb::resume));
}

bool drops_messages(Action const& action)
{
    return action.verb == Verb::drop_request || action.verb == Verb::drop_response;
}

}  // namespace

sim::Instant end_of_fault(Deed const& step, std::vector<Deed> const& applied,
                          sim::Instant heal_time)
{
    if (step.completed && !step.undone)
        return *step.completed;
    auto later = std::ranges::lower_bound(applied, step.at, {}, &Deed::at);
    while (later != applied.end() && later->at == step.at &&
           (later->step != step.step || later->occurrence != step.occurrence))
        ++later;
    for (; later != applied.end() && later->at < step.undone.value_or(sim::Instant::never());
         ++later)
        if (later->had_effect && repairs_fault(later->action, step))
            return later->at;
    if (step.undone)
        return *step.undone;
    VerbRow const& row = verb_row(step.action.verb);
    if (row.ends_by_itself() || drops_messages(step.action))  // A drop waits for its request.
        return heal_time;
    if (!row.has(VerbRow::fault))
        return sim::Instant::never();  // Healing does not undo an operator's step.
    return row.has(VerbRow::persists) || step.action.lasts ? heal_time : step.at;
}

namespace {

using PeriodsByEffect = std::map<FaultEffect, FaultPeriods>;

void add_fault_effects(Deed const& step, sim::Instant end, PeriodsByEffect& periods)
{
    // Our choice: timers that are 10 % fast or slow can expire a session. Real clocks drift far
    // less.
    constexpr std::int64_t harmful_drift_ppm = 100'000;
    auto const* const clock = std::get_if<ClockDetails>(&step.action.with);
    if (clock == nullptr) {
        bool const denies =
            step.action.verb == Verb::revoke_acl || step.action.verb == Verb::change_password;
        return periods[denies ? FaultEffect::denied_access : FaultEffect::outage].add(step.at, end);
    }
    periods[FaultEffect::wrong_time].add(step.at, end);
    if (clock->freeze || std::abs(clock->drift_ppm) >= harmful_drift_ppm) {
        periods[FaultEffect::outage].add(step.at, end);
    } else if (clock->step != sim::Duration{}) {  // Timeouts expire early only when it jumps.
        periods[FaultEffect::outage].add(step.at, step.at);
        periods[FaultEffect::outage].add(end, end);
    }
}

bool can_make_work_fail(Deed const& step)
{
    // A drop is armed for much longer than it acts, so only the lost messages count.
    return is_disturbance(step.action) && !drops_messages(step.action);
}

PeriodsByEffect fault_periods_of(Workload const& workload, ExcuseInputs const& run)
{
    // Our choice: the first requests of a client need a few round trips.
    constexpr sim::Duration bootstrap_time{1'000'000'000};
    WorkloadDependencies const dependencies(workload, run);
    // A starting client may ask any broker for metadata or a producer ID.
    WorkloadDependencies at_start = dependencies;
    at_start.add_all_brokers();
    sim::Instant const start = sim::Instant{} + workload.start;
    PeriodsByEffect periods;
    if (auto const lost = run.lost_messages.find(workload.name); lost != run.lost_messages.end())
        periods[FaultEffect::outage] = lost->second;
    for (Deed const& step : run.applied) {
        if (!can_make_work_fail(step) || !at_start.are_affected_by(step.action))
            continue;
        sim::Instant const end = end_of_fault(step, run.applied, run.heal_time);
        if (dependencies.are_affected_by(step.action))
            add_fault_effects(step, end, periods);
        else if (step.at <= start + bootstrap_time && end >= start)
            add_fault_effects(step, start, periods);
    }
    return periods;
}

// The metric that counts this failure; empty if there is none.
std::string_view failure_metric(check::Attempt const& attempt)
{
    if (attempt.outcome == check::InputOutcome::rejected)
        return attempt.share_group.empty() ? "produce.records.failed" : "share.records.exhausted";
    return attempt.outcome == check::InputOutcome::unknown && attempt.error != Error::none
               ? "produce.records.unknown"
               : "";
}

bool bound_covers(MetricBound const& bound, check::Attempt const& attempt, Workload const& workload,
                  Names const& names)
{
    auto const selects = [&](std::string_view label, std::string_view value) {
        auto const found = bound.labels.find(label);
        return found == bound.labels.end() || found->second == value;
    };
    // A bound that any count satisfies, or that permits no failure, declares none.
    auto const permits_failures = [](Bound const& limits) {
        return limits.max ? limits.max->value > 0 : limits.min && limits.min->value > 0;
    };
    sim::Duration const time = attempt.end - sim::Instant{};
    if (bound.metric != failure_metric(attempt) ||
        std::ranges::none_of(bound.bounds, permits_failures) ||
        (bound.window && (time < bound.window->first || time > bound.window->second)) ||
        (!bound.workload.empty() && bound.workload != workload.name) ||
        !selects("workload", workload.name))
        return false;
    if (attempt.share_group.empty())
        return selects("client", names.client(attempt.client));
    return (!bound.labels.contains("client") ||
            bound.labels.at("client").starts_with(workload.name + "[")) &&
           selects("group", attempt.share_group) &&
           selects("topic", names.topic(attempt.partition.topic)) &&
           selects("partition", std::to_string(attempt.partition.partition));
}

class ExcuseFinder {
public:
    explicit ExcuseFinder(ExcuseInputs const& run) : run_(run) {}

    check::Excuse operator()(check::Attempt const& attempt)
    {
        Workload const* const workload = workload_of(attempt);
        if (workload == nullptr)
            return check::Excuse::fault;  // The failures of external clients are not checked here.
        for (MetricBound const& bound : run_.scenario.expect.metrics)
            if (bound_covers(bound, attempt, *workload, run_.names))
                return check::Excuse::declared;
        if (!periods_.contains(workload->name))
            periods_[workload->name] = fault_periods_of(*workload, run_);
        PeriodsByEffect& periods = periods_[workload->name];
        auto const is_active = [&](FaultEffect effect) {
            return periods[effect].overlaps(attempt.begin, attempt.end);
        };
        if (is_active(effect_behind(attempt)))
            return check::Excuse::fault;
        return is_active(FaultEffect::outage) ? check::Excuse::wrong_error : check::Excuse::none;
    }

private:
    Workload const* workload_of(check::Attempt const& attempt)
    {
        auto const [known, is_new] =
            workloads_.try_emplace({attempt.client, std::string{attempt.share_group}});
        if (is_new)
            for (Workload const& workload : run_.scenario.workloads)
                if (attempt.share_group.empty()
                        ? run_.names.client(attempt.client).starts_with(workload.name + "[")
                        : group_id_of(workload) == attempt.share_group)
                    known->second = &workload;
        return known->second;
    }

    ExcuseInputs run_;
    std::map<std::pair<std::uint32_t, std::string>, Workload const*> workloads_;
    std::map<std::string, PeriodsByEffect> periods_;  // By workload.
};

}  // namespace

std::function<check::Excuse(check::Attempt const&)> excuses_of(ExcuseInputs const& run)
{
    return ExcuseFinder(run);
}

FaultPeriods fault_periods_of_programs(Scenario const& scenario, std::vector<Deed> const& applied,
                                       sim::Instant heal_time, ProgramUsage const* usage)
{
    std::optional<WorkloadDependencies> dependencies;
    if (usage != nullptr)
        dependencies.emplace(scenario, *usage);
    FaultPeriods periods;
    for (Deed const& step : applied)
        if (is_disturbance(step.action) &&
            (!dependencies || dependencies->are_affected_by(step.action)))
            periods.add(step.at, end_of_fault(step, applied, heal_time));
    return periods;
}

}  // namespace odradek::kafka
