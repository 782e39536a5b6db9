#include "tools/assess/plan/setup.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "model/analysis/guided/timeouts.h"
#include "model/base/config/librdkafka.h"
#include "model/base/config/server_config.h"
#include "model/base/words/listed.h"
#include "model/scenario/extensions.h"
#include "sim/wide.h"
#include "tools/assess/explore/space/baseline.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/explore/space/reduction.h"
#include "tools/assess/findings/fault_times.h"
#include "tools/assess/findings/scenario_edits.h"
#include "tools/assess/plan/scale_factors.h"

namespace odradek::cli::assess {

using namespace sim::literals;

namespace {

// Our choice: a group has then joined and committed. Kafka's defaults delay the first rebalance by
// 3 s (`group.initial.rebalance.delay.ms`), and a commit by 5 s (`auto.commit.interval.ms`).
constexpr sim::Duration group_startup = 12_s;
// Our choice: a tenth of light_send_interval. More records could overload a slower consumer.
constexpr sim::Duration slow_processing = 50_ms;
constexpr std::size_t max_listed_names = 3;

// The faults then meet the cluster that the timeline leaves.
void keep_reconfigurations(Setup& setup, kafka::Scenario const& file)
{
    if (std::ranges::none_of(file.timeline, explore::reconfigures_cluster, &kafka::Step::action))
        return;
    setup.scenario.timeline = file.timeline;
    for (kafka::Step& step : setup.scenario.timeline) {
        if (!explore::reconfigures_cluster(step.action))
            leave_out(step);
        if (auto* const repeated = std::get_if<kafka::Every>(&step.trigger))
            repeated->until = repeated->until.value_or(file.run.duration);
    }
    setup.start = std::max(setup.start, file.run.duration);
    setup.changes.emplace_back("faults begin after the timeline's changes to the cluster");
}

bool has_slow_consumer(kafka::Scenario const& scenario)
{
    auto const is_slow = [](auto const* consumer) {
        if (consumer == nullptr || !consumer->processing)
            return false;
        kafka::DurationSpec const& time = *consumer->processing;
        sim::Duration const usual =
            std::max({time.value, time.mean, time.median, time.max.value_or(0_s)});
        return usual == 0_s || usual > slow_processing;  // 0: its distribution has no such field.
    };
    return std::ranges::any_of(scenario.workloads, [&](kafka::Workload const& workload) {
        auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
        return is_slow(reader) || (reader != nullptr && !reader->processing_by_topic.empty()) ||
               is_slow(std::get_if<kafka::TransformWorkload>(&workload.is));
    });
}

void add_missing_producers(Setup& setup, std::set<std::string> const& topics)
{
    kafka::ProducerWorkload producer;
    for (std::string const& topic : topics)
        if (!explore::has_producer(setup.scenario, topic))
            producer.topics.push_back(topic);
    if (producer.topics.empty())
        return;
    setup.changes.push_back("a producer with Kafka's defaults writes to " +
                            kafka::words::listed(producer.topics, max_listed_names));
    producer.rate = writable_rate({std::ssize(producer.topics), light_send_interval});
    producer.key = {kafka::KeySpec::Gen::uniform, 1000};
    add_assumed_producer(setup.scenario, std::move(producer), setup.start - group_startup);
}

// Kafka checks retention every five minutes, which could be during any fault, but rarely in a run.
void check_retention_often(Setup& setup)
{
    // Our choices: a run lasts a few minutes, and a long fault then meets several checks.
    constexpr sim::Duration unreachable_age = 5_min;
    constexpr sim::Duration check_interval = 5_s;
    kafka::Scenario& scenario = setup.scenario;
    auto const broker = kafka::resolve_broker_config(
        scenario.run.kafka, scenario.cluster.config_of_broker(scenario.cluster.brokers.first_id));
    auto const is_reachable = [&](kafka::TopicConfig const& config) {
        return (config.retention >= 0_s && config.retention < unreachable_age) ||
               (config.retention_bytes >= 0 && config.retention_bytes < unreachable_bytes);
    };
    if (broker.log_retention_check_interval <= check_interval ||
        (!is_reachable(*broker.topic) &&
         std::ranges::none_of(scenario.topics, [&](kafka::Topic const& topic) {
             return is_reachable(
                 *kafka::resolve_topic_config(scenario.run.kafka, topic.config, broker));
         })))
        return;
    explore::set_on_all_brokers(scenario.cluster, "log.retention.check.interval.ms",
                                std::to_string(check_interval.ms()));
    setup.changes.push_back("retention is checked every " + std::to_string(check_interval / 1_s) +
                            " s");
}

}  // namespace

Setup make_setup(kafka::Scenario const& file, std::set<std::string> const& targeted)
{
    kafka::Scenario without_chaos = file;
    without_chaos.chaos.reset();
    explore::Baseline baseline =
        explore::make_baseline(std::move(without_chaos), explore::Traffic::full);
    explore::DetectionTimes const detection = explore::detection_times(file);
    sim::Duration const failover = longest_failover(detection.session);
    sim::Duration const timeout = std::max(failover, kafka::guided::longest_timeout(file));
    Setup setup{.scenario = std::move(baseline.scenario),
                .start = baseline.start - sim::Instant{},
                .session = detection.session,
                .failover = failover,
                .lag = std::min(detection.partial_cut, max_outlasted_time),
                .timeout = timeout,
                .longest =
                    timeout_margin + std::max(timeout, std::min(explore::longest_outage_bound(file),
                                                                max_outlasted_time)),
                .changes = std::move(baseline.changes)};
    for (kafka::Workload const& workload : file.workloads)
        setup.start = std::max(setup.start, workload.start + group_startup);
    // Only a checked invariant gets a cause.
    if (explore::select_invariants(setup.scenario, kafka::FindingKind::duplicates) != 0)
        setup.changes.emplace_back("duplicates count, although the file does not check for them");
    keep_reconfigurations(setup, file);
    if (std::ranges::any_of(file.timeline, [](kafka::Step const& step) {
            return step.action.verb == kafka::Verb::set_workload;
        }))
        setup.changes.emplace_back("set-workload steps apply only with the scenario's own faults");
    // A run continues by itself until the cluster has recovered.
    if (kafka::Run& run = setup.scenario.run;
        run.max_settle_extension >= run.settle && !kafka::uses_share_groups(file))
        run.settle = kafka::Run{}.settle;
    add_missing_producers(setup, targeted);
    check_retention_often(setup);
    return setup;
}

void raise_low_rates(Setup& setup)
{
    if (has_slow_consumer(setup.scenario))
        return;
    std::vector<std::string> raised;
    for (kafka::Workload& workload : setup.scenario.workloads)
        if (auto* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is)) {
            sim::Duration const interval = light_send_interval / std::ssize(producer->topics);
            if (producer->rate->per / producer->rate->events / std::max(workload.count, 1) >
                2 * interval) {
                producer->rate = writable_rate({std::ssize(producer->topics),
                                                light_send_interval * std::max(workload.count, 1)});
                raised.push_back(workload.name);
            }
        }
    if (!raised.empty())
        setup.changes.push_back("2 records per second and topic from " +
                                kafka::words::listed(raised, max_listed_names));
}

kafka::Rate writable_rate(kafka::Rate rate)
{
    constexpr sim::Duration hour = 60_min;
    sim::Wide const events = sim::Wide{rate.events} * hour.ns;
    if (events * 1'000'000 % rate.per.ns != 0)
        rate = {std::max<std::int64_t>(
                    static_cast<std::int64_t>((events + rate.per.ns / 2) / rate.per.ns), 1),
                hour};
    std::int64_t const common = std::gcd(rate.events, rate.per.ns);
    return {rate.events / common, rate.per / common};
}

void assume_processing_times(Setup& setup)
{
    std::vector<std::string> names;
    for (kafka::Workload& workload : setup.scenario.workloads) {
        auto* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
        if (reader == nullptr || !kafka::uses_librdkafka(reader->config) || reader->processing ||
            !reader->processing_by_topic.empty())
            continue;
        std::int64_t rate = 1;
        for (kafka::Workload const& other : setup.scenario.workloads)
            rate += record_rate(other);
        // Our choices: one member could process all records in a quarter of its time.
        constexpr sim::Duration longest_time = 10_ms;
        constexpr sim::Duration work_per_second = 250_ms;
        reader->processing =
            kafka::DurationSpec::constant(std::min(longest_time, work_per_second / rate));
        reader->per_record = true;
        names.push_back(workload.name);
    }
    if (!names.empty())
        setup.changes.push_back("each record takes up to 10 ms in " +
                                kafka::words::listed(names, max_listed_names) +
                                ", because librdkafka commits during the processing");
}

void lift_byte_rates(kafka::Scenario& scenario)
{
    constexpr kafka::Bandwidth ample{1'000'000'000'000};  // Our choice: far above any broker's.
    auto const lift = [&](kafka::DiskSettings& disk) {
        disk.bandwidth = ample;
        disk.capacity_bytes.reset();
    };
    lift(scenario.storage.by_default);
    for (auto& [id, disk] : scenario.storage.brokers)
        lift(disk);
    for (kafka::DirectoryDisk& disk : scenario.storage.directories)
        lift(disk.is);
    if (scenario.cluster.brokers.machine)
        scenario.cluster.brokers.machine->network = ample;
    for (auto& [id, machine] : scenario.cluster.broker_machines)
        machine.network = ample;
}

void leave_out(kafka::Step& step)
{
    step.action = {.with = kafka::NoteDetails{"a step of the file is left out"}};
}

Setup own_setup(kafka::Scenario const& file)
{
    Setup setup = make_setup(file, {});
    kafka::Expect expect = std::move(setup.scenario.expect);
    expect.metrics = file.expect.metrics;
    setup.scenario = file;
    setup.scenario.expect = std::move(expect);
    setup.scenario.run.seeds = 1;
    setup.scenario.variant.clear();
    setup.scenario.exhibits.clear();
    setup.start = 0_s;
    return setup;
}

}  // namespace odradek::cli::assess
