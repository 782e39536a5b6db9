#include "tools/assess/explore/space/baseline.h"
#include "model/base/catalog/laws.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/client_config.h"
#include "model/base/config/server_config.h"
#include "model/cluster/figures/metrics.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/properties/condition_parts.h"
#include "model/scenario/sections/stored_data.h"
#include "model/scenario/verbs.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/findings/fault_times.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

bool changes_placement(kafka::Action const& action)
{
    using enum kafka::Verb;
    return action.verb == add_broker || action.verb == decommission || action.verb == reassign;
}

void remove_own_faults(Baseline& baseline)
{
    kafka::Scenario& scenario = baseline.scenario;
    std::set<std::string_view> verbs;
    for (kafka::Step const& step : scenario.timeline)
        if (reconfigures_cluster(step.action) && !changes_placement(step.action))
            verbs.insert(to_string(step.action.verb));
    if (!verbs.empty())
        baseline.gaps.push_back(
            fmt::format("the timeline changes the cluster ({}), but that change was not "
                        "searched; to accept that, add --set '/timeline=[]'",
                        fmt::join(verbs, ", ")));
    if (scenario.chaos)
        baseline.changes.emplace_back("its chaos is not run");
    scenario.timeline.clear();
    scenario.chaos.reset();
}

// A rebuild of real sizes would outlast every run.
void remove_stored_data(Baseline& baseline)
{
    if (kafka::has_stored_data(baseline.scenario))
        baseline.changes.emplace_back("the injected faults meet topics without stored data");
    for (kafka::Topic& topic : baseline.scenario.topics)
        topic.stored.reset();
}

// Faults need traffic for as long as they last.
void keep_clients_running(Baseline& baseline)
{
    for (kafka::Workload& workload : baseline.scenario.workloads) {
        auto const note = [&](char const* change) {
            baseline.changes.push_back(fmt::format("workload {} {}", workload.name, change));
        };
        baseline.start = std::max(baseline.start, sim::Instant{} + workload.start + client_startup);
        auto* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        if (workload.stop || (producer != nullptr && producer->records))
            note("does not stop early");
        workload.stop.reset();
        workload.later = 0;
        if (producer != nullptr) {
            if (!producer->rate)
                note("is limited to 1000 records/s");
            producer->rate = producer->rate.value_or(kafka::Rate{1, 1_ms});
            producer->records.reset();
        } else if (auto* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is)) {
            auto const reset = reader->config.find("auto.offset.reset");
            if (reset != reader->config.end() &&
                (reset->second == "none" || reset->second == "error")) {
                reset->second = "earliest";
                note("uses auto.offset.reset=earliest");
            }
        }
    }
}

void require_durability(Baseline& baseline)
{
    kafka::Expect& expect = baseline.scenario.expect;
    if (!expect.require.empty() || !expect.sometimes.empty())
        baseline.changes.emplace_back("expect.require and expect.sometimes need not occur");
    for (kafka::Require const& required : std::exchange(expect.require, {}))
        expect.allow.push_back(
            {required.violation, {}, required.topic, "the original scenario requires it"});
    expect.sometimes.clear();
    std::size_t waivers = std::erase_if(
        expect.allow, [](kafka::Allow const& allow) { return is_loss_invariant(allow.violation); });
    waivers += select_invariants(baseline.scenario, kafka::FindingKind::lost);
    if (waivers != 0)
        baseline.changes.emplace_back(
            "lost records fail the search, unless expect.allow names their cause");
}

// An abort before the first commit makes the consumer reset its position again.
void check_transform_starts(Baseline& baseline)
{
    kafka::Scenario const& scenario = baseline.scenario;
    auto const may_skip = [&](std::string const& group) {
        auto const covers = [&](kafka::Allow const& entry) {
            return (entry.cause.empty() ? entry.violation == "lost-processing"
                                        : entry.cause == "offset-reset") &&
                   kafka::covers_subject(entry, kafka::subject_of_group(group, scenario));
        };
        return std::ranges::any_of(scenario.expect.allow_causes, covers) ||
               std::ranges::any_of(scenario.expect.allow, covers);
    };
    for (kafka::Workload const& workload : scenario.workloads)
        if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
            transform != nullptr && !may_skip(transform->group))
            if (auto const reset = transform->consumer_config.find("auto.offset.reset");
                reset == transform->consumer_config.end() || reset->second == "latest")
                baseline.gaps.push_back(fmt::format(
                    "a fault before the first commit of {} can skip records, and is not searched; "
                    "set auto.offset.reset=earliest, or allow the cause offset-reset",
                    workload.name));
}

// Only the longest outage of a partition means the same in a reduced scenario.
bool survives_reduction(kafka::MetricBound const& bound, kafka::Scenario const& scenario)
{
    auto const is_declared_topic = [&](auto const& label) {
        return label.first == "topic" &&
               std::ranges::count(scenario.topics, label.second, &kafka::Topic::name) != 0;
    };
    return kafka::is_outage(bound) && bound.workload.empty() &&
           std::ranges::all_of(bound.labels, is_declared_topic) &&
           std::ranges::all_of(bound.bounds, [](kafka::Bound const& limit) {
               return limit.of == kafka::Statistic::max;
           });
}

// Whether each part describes the leader or the ISR of any partition of a topic.
bool is_about_replicas(kafka::Condition const& condition)
{
    auto const labels = kafka::condition_labels(condition);
    auto const leaves = kafka::condition_leaves(condition);
    auto const is_local = [](kafka::Condition const* leaf) {
        auto const* const event = std::get_if<kafka::EventCondition>(&leaf->is);
        return kafka::is_about_leadership(leaf) && (event == nullptr || event->count == 1);
    };
    return std::ranges::all_of(leaves, is_local) &&
           std::ranges::all_of(labels, [&](auto const& label) {
               return label.first == "topic" && label == labels.front();
           });
}

// The search reduces the scenario to one partition of a topic, with little traffic.
void check_property_reduction(Baseline& baseline)
{
    for (kafka::Sometimes const& property : baseline.scenario.expect.never)
        if (property.min != 1 || property.follow_up || !is_about_replicas(property.when))
            baseline.gaps.push_back(fmt::format(
                "the property {} cannot be verified with one partition and reduced traffic; check "
                "it with `odradek assess`, and run explore with --set '/expect/never=[]'",
                property.name));
}

void select_bounds(Baseline& baseline)
{
    kafka::Expect& expect = baseline.scenario.expect;
    for (kafka::MetricBound const& bound : std::exchange(expect.metrics, {})) {
        auto const gap = [&](char const* reason) {
            baseline.gaps.push_back(
                fmt::format("the bound on {} {}; check it with `odradek sweep`, and run explore "
                            "with --set '/expect/metrics=[]'",
                            bound.metric, reason));
        };
        if (bound.window) {
            gap("was not evaluated, because its window refers to the file's timeline");
        } else if (std::ranges::any_of(bound.bounds,
                                       [](auto const& limit) { return limit.min.has_value(); })) {
            gap("was not evaluated, because a lower limit refers to the file's traffic and faults");
        } else {
            expect.metrics.push_back(bound);
            if (!survives_reduction(bound, baseline.scenario))
                gap("cannot be verified with one partition and reduced traffic");
        }
    }
}

}  // namespace

bool reconfigures_cluster(kafka::Action const& action)
{
    auto const* const upgrade = std::get_if<kafka::CleanRestartDetails>(&action.with);
    return verb_row(action.verb).has(kafka::VerbRow::reconfigures) ||
           (upgrade != nullptr && upgrade->kafka);
}

std::set<std::uint32_t> operation_steps(kafka::Scenario const& scenario)
{
    std::set<std::uint32_t> steps;
    for (std::uint32_t i = 0; i < scenario.timeline.size(); ++i)
        if (changes_placement(scenario.timeline[i].action))
            steps.insert(i);
    return steps;
}

std::size_t select_invariants(kafka::Scenario& scenario, kafka::FindingKind kind)
{
    kafka::Expect& expect = scenario.expect;
    auto const is_wanted = [&](std::string_view name) {
        return kafka::kind_of_failure(name) == kind;
    };
    std::size_t added = std::erase_if(expect.skip, is_wanted);
    if (expect.all_invariants)
        return added;
    // A named invariant must apply in every run, so the selection becomes a list of exceptions.
    expect.all_invariants = true;
    for (kafka::Law const& invariant : kafka::laws) {
        auto const overlaps = [&](std::string const& name) {
            return kafka::covers_invariant(name, invariant.name) ||
                   kafka::covers_invariant(invariant.name, name);
        };
        if (!invariant.is_judged_in_runs() || invariant.judged == kafka::Law::Judged::on_request ||
            invariant.judged == kafka::Law::Judged::with_programs ||
            std::ranges::any_of(expect.invariants, overlaps) ||
            std::ranges::count(expect.skip, invariant.name) != 0)
            continue;
        if (is_wanted(invariant.name))
            ++added;
        else
            expect.skip.emplace_back(invariant.name);
    }
    return added;
}

bool is_loss_invariant(std::string const& name) { return name == "lost-write" || name == "unseen"; }

Baseline make_baseline(kafka::Scenario scenario, Traffic traffic)
{
    Baseline baseline{scenario, sim::Instant{} + cluster_startup, {}, {}, std::move(scenario)};
    remove_own_faults(baseline);
    remove_stored_data(baseline);
    keep_clients_running(baseline);
    require_durability(baseline);
    check_transform_starts(baseline);
    select_bounds(baseline);
    check_property_reduction(baseline);
    prepare_features(baseline, traffic);
    kafka::Run& run = baseline.scenario.run;
    // Our choices. The first exceeds a default failover. A share group recovers only after a
    // session (45 s by default) and a record lock (30 s) have expired.
    constexpr sim::Duration usual_settle = 30_s;
    constexpr sim::Duration share_settle = 90_s;
    sim::Duration const settle =
        kafka::uses_share_groups(baseline.scenario) ? share_settle : usual_settle;
    if (run.settle < settle)
        baseline.changes.push_back(fmt::format("the settle phase lasts {} s", settle / 1_s));
    run.settle = std::max(run.settle, settle);
    run.duration = baseline.start - sim::Instant{} + fault_free_time;
    run.seeds = 1;
    baseline.scenario.variant.clear();
    baseline.scenario.exhibits.clear();
    baseline.scenario.tags.clear();
    return baseline;
}

sim::Duration longest_outage_bound(kafka::Scenario const& scenario)
{
    sim::Duration longest;
    for (kafka::MetricBound const& bound : scenario.expect.metrics)
        for (kafka::Bound const& limit : bound.bounds)
            if (kafka::is_outage(bound) && limit.of == kafka::Statistic::max && limit.max)
                longest = std::max(longest, sim::Duration{limit.max->value});
    for (kafka::Sometimes const& property : scenario.expect.never)
        for (kafka::Condition const* const leaf : kafka::condition_leaves(property.when))
            if (auto const* const metric = std::get_if<kafka::MetricCondition>(&leaf->is)) {
                bool const is_time = metric->value.unit == kafka::Quantity::Unit::duration;
                longest = std::max(longest, metric->holds +
                                                sim::Duration{is_time ? metric->value.value : 0});
            }
    return longest;
}

DetectionTimes detection_times(kafka::Scenario const& scenario)
{
    kafka::ClusterSpec const& cluster = scenario.cluster;
    std::set<kafka::ConfigMap> configs;
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i)
        configs.insert(cluster.config_of_broker(cluster.brokers.first_id + i));
    for (std::int32_t i = 0; i < cluster.controllers.count; ++i)
        configs.insert(cluster.config_of_controller(i));
    DetectionTimes times;
    for (kafka::ConfigMap const& overrides : configs) {
        auto const config = kafka::resolve_broker_config(scenario.run.kafka, overrides);
        times.session = std::max(times.session, cluster.zookeeper ? config.zookeeper_session_timeout
                                                                  : config.broker_session_timeout);
        // The leader checks its ISR at half of this interval.
        times.partial_cut = std::max(times.partial_cut, config.replica_lag_time_max * 3 / 2);
    }
    for (kafka::Workload const& workload : scenario.workloads)
        if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is))
            times.partial_cut =
                std::max(times.partial_cut,
                         kafka::resolve_producer_config(scenario.run.kafka, producer->config)
                             .request_timeout);
    return times;
}

}  // namespace odradek::cli::explore
