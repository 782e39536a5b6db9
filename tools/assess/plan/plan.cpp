#include "tools/assess/plan/plan.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/config/server_config.h"
#include "model/base/config/values.h"
#include "model/causes/user_settings.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"
#include "tools/assess/explore/settings/consumer_load.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/explore/space/reduction.h"
#include "tools/assess/findings/fault_times.h"
#include "tools/assess/plan/slice.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/counted.h"

namespace odradek::cli::assess {

using namespace sim::literals;

namespace {

using explore::named_term;
using kafka::SelectorKind;

// The busiest topic among those with the same settings, clients and spread over the racks.
std::set<std::string> one_topic_of_each_kind(kafka::Scenario const& scenario)
{
    std::map<std::string, double> rates;
    for (kafka::Workload const& workload : scenario.workloads)
        if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is))
            for (std::string const& topic : producer->topics)
                rates[topic] +=
                    static_cast<double>(workload.count * producer->rate->events) /
                    static_cast<double>(producer->rate->per.ns * std::ssize(producer->topics));
    std::map<std::string, std::string> busiest;
    for (auto const& [name, topic] : user_topics(scenario)) {
        std::int64_t spread = topic.replication_factor;
        for (auto const& [partition, replicas] : topic.assignment)
            spread = std::min(spread, replicas_after_rack_loss(replicas, scenario.cluster));
        // A step can change any single topic.
        std::string& chosen =
            busiest[scenario.timeline.empty()
                        ? fmt::format("{} {} {}", topic.replication_factor, spread,
                                      explore::settings_key(scenario, name))
                        : name];
        if (chosen.empty() || rates[name] > rates[chosen])
            chosen = name;
    }
    std::set<std::string> topics;
    for (auto const& [kind, name] : busiest)
        topics.insert(name);
    return topics;
}

std::vector<Target> coordinators_of(kafka::Scenario const& scenario, TargetKind kind)
{
    std::vector<Target> targets;
    std::set<std::pair<SelectorKind, std::string>> seen;
    for (kafka::Workload const& workload : scenario.workloads) {
        auto const add = [&](SelectorKind role, std::string const& id) {
            kafka::SelectorTerm term = named_term(role, id);
            if (role == SelectorKind::share_coordinator)
                term.group = id;
            if (workload.count != 0 && !id.empty() &&
                seen.emplace(role, kind == TargetKind::coordinator ? id : "").second)
                targets.push_back({kind, workload.name, term});
        };
        add(SelectorKind::coordinator, kafka::group_id_of(workload));
        add(SelectorKind::txn_coordinator, explore::first_transactional_id(workload));
        kafka::ShareSpec const* const share = kafka::share_spec_of(workload);
        add(SelectorKind::share_coordinator, share != nullptr ? share->group : "");
    }
    return targets;
}

std::vector<Target> racks_of(kafka::ClusterSpec const& cluster)
{
    std::set<std::string> racks;
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i)
        if (!cluster.brokers.is_spare(cluster.brokers.first_id + i))
            racks.insert(cluster.rack_of_broker(cluster.brokers.first_id + i));
    for (std::int32_t i = 0; !cluster.controllers.combined && i < cluster.controllers.count; ++i)
        racks.insert(cluster.rack_of_controller(i));
    for (std::int32_t i = 0; cluster.zookeeper && i < cluster.zookeeper->count; ++i)
        racks.insert(cluster.rack_of_zookeeper(i));
    std::vector<Target> targets;
    for (std::string const& rack : racks)
        if (!rack.empty())
            targets.push_back({TargetKind::rack, rack, named_term(SelectorKind::rack, rack)});
    return targets;
}

// The time in which a stopped group gathers 2.5 full polls for each member: the first poll can have
// only one broker's records, and partitions are uneven. It is 0 if every poll takes equally long.
template <class Consumer>
sim::Duration time_to_fill_polls(kafka::Scenario const& scenario, std::int32_t members,
                                 Consumer const& consumer, kafka::ConfigMap const& config)
{
    // Our choices, which limit the cost of a run.
    constexpr std::int64_t max_records = 100'000;  // Of all topics.
    constexpr sim::Duration longest_stop = 60_min;
    if (!consumer.processing || !consumer.per_record)
        return {};
    auto const broker = kafka::resolve_broker_config(scenario.run.kafka, scenario.cluster.config);
    std::vector<std::string> all;
    sim::Duration limit = longest_stop;
    for (auto const& [name, topic] : user_topics(scenario)) {
        all.push_back(name);
        // The headroom table covers expiry.
        sim::Duration const retention =
            kafka::resolve_topic_config(scenario.run.kafka, topic.config, broker)->retention;
        if (retention >= 0_s &&
            (consumer.topics.empty() || std::ranges::count(consumer.topics, name) != 0))
            limit = std::min(limit, retention / 2);
    }
    auto const time_for = [&](std::int64_t records, std::vector<std::string> const& topics) {
        auto const per_hour =
            static_cast<std::int64_t>(explore::records_per_second(scenario, topics) * 3600);
        return records >= per_hour ? 60_min : 1_s * (records * 3600 / per_hour);
    };
    std::int64_t const poll =
        kafka::resolve_consumer_config(scenario.run.kafka, config).max_poll_records;
    return std::min(
        {limit, time_for(max_records, all),
         time_for(poll * members * 5 / 2, consumer.topics.empty() ? all : consumer.topics)});
}

std::vector<Target> groups_of(kafka::Scenario const& scenario)
{
    std::vector<Target> targets;
    for (kafka::Workload const& workload : scenario.workloads) {
        auto const add = [&](auto const& consumer, kafka::ConfigMap const& config) {
            if (workload.count != 0)
                targets.push_back({TargetKind::group, workload.name,
                                   named_term(SelectorKind::client, workload.name),
                                   time_to_fill_polls(scenario, workload.count, consumer, config)});
        };
        if (auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
            reader != nullptr && (reader->group || reader->share))
            add(*reader, reader->config);
        if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is))
            add(*transform, transform->consumer_config);
    }
    return targets;
}

std::vector<Target> bootstrap_brokers_of(kafka::Scenario const& scenario)
{
    std::vector<Target> targets;
    std::set<std::int32_t> seen;
    for (kafka::Workload const& workload : scenario.workloads)
        if (workload.count != 0 && !workload.bootstrap.empty() &&
            seen.insert(workload.bootstrap.front()).second) {
            kafka::SelectorTerm broker = named_term(SelectorKind::broker, "");
            broker.first = broker.last = workload.bootstrap.front();
            targets.push_back({TargetKind::bootstrap, workload.name, broker});
        }
    return targets;
}

std::vector<Target> targets_of(TargetKind kind, kafka::Scenario const& scenario,
                               std::set<std::string> const& topics)
{
    std::vector<Target> targets;
    switch (kind) {
    case TargetKind::cluster:
        return {Target{}};
    case TargetKind::leader:
    case TargetKind::replicated_leader:
        for (auto const& [name, topic] : user_topics(scenario))
            if (topics.contains(name) &&
                (kind == TargetKind::leader || topic.replication_factor > 1))
                targets.push_back({kind, name, named_term(SelectorKind::leader, name)});
        break;
    case TargetKind::internal_leader:
        return scenario.cluster.brokers.initial_count() > 1 ? coordinators_of(scenario, kind)
                                                            : targets;
    case TargetKind::coordinator:
        return coordinators_of(scenario, kind);
    case TargetKind::rack:
        return racks_of(scenario.cluster);
    case TargetKind::group:
        return groups_of(scenario);
    case TargetKind::bootstrap:
        return bootstrap_brokers_of(scenario);
    case TargetKind::consumer:
    case TargetKind::producer:
        for (kafka::Workload const& workload : scenario.workloads)
            if (workload.count != 0 && std::holds_alternative<kafka::ProducerWorkload>(
                                           workload.is) == (kind == TargetKind::producer))
                targets.push_back(
                    {kind, workload.name, named_term(SelectorKind::client, workload.name)});
        break;
    }
    return targets;
}

bool is_large(kafka::Scenario const& scenario)
{
    // Our choices, which limit the cost of a run.
    constexpr std::int64_t max_partitions = 150;
    constexpr std::int32_t max_brokers = 12;
    constexpr std::size_t max_topics = 8;
    std::int64_t partitions = 0;
    for (kafka::Topic const& topic : scenario.topics)
        partitions += explore::is_kafka_topic(topic.name) ? 0 : topic.partitions;
    return partitions > max_partitions || scenario.cluster.brokers.count > max_brokers ||
           scenario.topics.size() > max_topics;
}

void add_cases(Plan& plan, kafka::Scenario const& scenario, std::string const& slice)
{
    std::set<std::string> const topics = slice.empty() ? plan.topics : std::set{slice};
    for (RowPlan& row : plan.rows)
        for (FailureVariant const& variant : row.failure->variants)
            for (TargetKind const kind : variant.targets)
                for (Target const& target : targets_of(kind, scenario, topics))
                    row.cases.push_back({&variant, target, slice});
}

void add_sliced_cases(Plan& plan, kafka::Scenario const& whole)
{
    std::int32_t brokers = 0;
    std::int32_t partitions = 1;
    for (std::string const& topic : plan.topics) {
        kafka::Scenario slice = whole;
        reduce_to_slice(slice, topic);
        add_cases(plan, slice, topic);
        brokers = std::max(brokers, slice.cluster.brokers.initial_count());
        for (kafka::Topic const& kept : slice.topics)
            partitions = std::max(partitions, kept.partitions);
    }
    for (RowPlan& row : plan.rows)
        for (FailureVariant const& variant : row.failure->variants)
            if (variant.runs_at_full_size)
                row.cases.push_back(
                    {&variant, {.term = named_term(SelectorKind::leader, "")}, "", true});
    plan.reduction = fmt::format(
        "Each run has one topic ({} among {}), with at most {} on {} of {}. The whole cluster runs "
        "once without a fault, with a crash, with a power loss and with its own faults.",
        counted(plan.topics.size(), "kind"), user_topics(whole).size(),
        counted(static_cast<std::uint64_t>(partitions), "partition"), brokers,
        counted(static_cast<std::uint64_t>(whole.cluster.brokers.initial_count()), "broker"));
    if (std::ranges::any_of(whole.expect.metrics, [](kafka::MetricBound const& bound) {
            return std::ranges::any_of(bound.labels, [](auto const& label) {
                return label.first != "topic" && label.first != "group" &&
                       label.first != "workload";
            });
        }))
        plan.reduction += " Only those runs check bounds for one partition, server or client.";
    if (!whole.expect.never.empty())
        plan.reduction += " Only those runs check a property that has labels other than one "
                          "topic, its groups and its workloads.";
}

// Every case runs at least twice: with a long fault, and with one of a random length.
void add_runs(RowPlan& row, std::size_t index, std::uint64_t wanted)
{
    if (row.failure->severity == Severity::none || row.failure->severity == Severity::backlog)
        wanted = wanted / 4;  // Our choice, because only the seed varies.
    for (std::uint64_t repetition = 0; repetition < std::max<std::uint64_t>(wanted, 2);
         ++repetition)
        for (std::size_t number = 0; number < row.cases.size(); ++number)
            if (row.cases[number].is_costly ? repetition == 0
                                            : repetition < 2 || row.runs.size() < wanted)
                row.runs.push_back({index, repetition, number});
}

DefaultTimeouts default_timeouts(kafka::Scenario const& file)
{
    kafka::Scenario plain;
    plain.run.kafka = file.run.kafka;
    plain.cluster = file.cluster;
    plain.cluster.config.clear();
    plain.cluster.broker_config.clear();
    plain.cluster.controller_config.clear();
    Setup const setup = make_setup(plain, {});
    return {setup.session, setup.timeout,
            kafka::resolve_producer_config(file.run.kafka, {}).delivery_timeout};
}

// Timeouts above five minutes do not lengthen the faults.
void report_long_timeouts(Plan& plan, kafka::Scenario const& file)
{
    std::set<std::string> seen;
    for (kafka::explain::UserSetting const& setting : kafka::explain::user_settings(file))
        if (setting.key.ends_with("timeout.ms") &&
            kafka::to_number(setting.value) > std::max(plan.times.longest, 5_min).ms() &&
            seen.insert(setting.key).second)
            plan.changes.push_back(fmt::format("no fault outlasts {}={} of {}", setting.key,
                                               setting.value, setting.place));
}

}  // namespace

std::map<std::string, kafka::Topic> user_topics(kafka::Scenario const& scenario)
{
    std::map<std::string, kafka::Topic> topics;
    for (kafka::Topic const& topic : scenario.topics)
        if (!explore::is_kafka_topic(topic.name))
            topics[topic.name] = topic;
    for (kafka::Step const& step : scenario.timeline)
        if (auto const* const creation = std::get_if<kafka::CreateTopicDetails>(&step.action.with))
            topics.try_emplace(creation->topic.name, creation->topic);
    kafka::Topic const created{
        .replication_factor =
            kafka::resolve_controller_config(scenario.run.kafka, scenario.cluster.config)
                .default_replication_factor};
    for (kafka::Workload const& workload : scenario.workloads)
        for (std::string const& name : kafka::declared_outputs(workload))
            topics.try_emplace(name, created);
    return topics;
}

FaultTimes fault_times(Setup const& setup)
{
    return {std::min(setup.session, max_session), std::min(setup.failover, max_outlasted_time),
            setup.lag, std::min(setup.longest, max_outlasted_time + timeout_margin)};
}

Plan make_plan(kafka::Scenario const& file, PlanOptions const& options)
{
    Plan plan;
    plan.first_seed = options.first_seed;
    plan.symptom = options.symptom;
    plan.has_ephemeral_brokers = options.has_ephemeral_brokers;
    plan.topics = one_topic_of_each_kind(make_setup(file, {}).scenario);
    if (plan.topics.empty())
        throw usage_error("the scenario has no topic, so there is nothing to assess",
                          "add one to \"topics\"");
    Setup setup = make_setup(file, plan.topics);
    raise_low_rates(setup);
    assume_processing_times(setup);
    plan.defaults = default_timeouts(file);
    plan.times = fault_times(setup);
    plan.times.longest = std::max(plan.times.longest, plan.defaults.longest + timeout_margin);
    plan.changes = setup.changes;
    report_long_timeouts(plan, file);
    for (Failure const& failure : all_failures())
        plan.rows.push_back({&failure});
    bool const is_sliced = is_large(file) && setup.scenario.timeline.empty();
    if (is_sliced)
        add_sliced_cases(plan, setup.scenario);
    else
        add_cases(plan, setup.scenario, "");
    // Bounds with a window or a lower limit apply only to the file as it is.
    bool const has_own_run = !file.timeline.empty() || file.chaos ||
                             file.expect.metrics != setup.scenario.expect.metrics;
    for (std::size_t i = 0; i < plan.rows.size(); ++i) {
        RowPlan& row = plan.rows[i];
        if (row.failure->severity == Severity::own && has_own_run)
            row.cases.push_back({.is_costly = is_sliced});
        if (!options.only.empty() && !options.only.contains(row.failure->name))
            row.skipped = "--only omits it";
        else if (row.cases.empty())
            row.skipped = row.failure->missing;
        else
            add_runs(row, i, options.runs);
    }
    return plan;
}

}  // namespace odradek::cli::assess
