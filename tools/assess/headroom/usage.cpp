#include "tools/assess/headroom/usage.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/view/nodes.h"
#include "model/analysis/view/replicas.h"
#include "model/base/observations/any.h"
#include "model/cluster/broker_footprint.h"
#include "model/cluster/making/stored_topics.h"
#include "model/cluster/outcome/machine_results.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/selector.h"
#include "sim/random/distribution.h"
#include "sim/random/words.h"
#include "sim/wide.h"
#include "tools/assess/findings/fault_times.h"
#include "tools/cli/runner/results/delays/delay_text.h"

namespace odradek::cli::assess {

using namespace sim::literals;

namespace {

// The lengths of the runs in this file are our choices, which weigh accuracy against CPU time.
constexpr sim::Duration usage_window = 60_s;
// Low rates need a longer window, and make it cheap.
constexpr sim::Duration longest_usage_window = 60_min;
constexpr std::uint64_t cheap_events = 500'000;

void lift_hardware_limits(kafka::Scenario& scenario, std::int64_t speedup)
{
    lift_byte_rates(scenario);
    auto const lift_machine = [&](kafka::MachineSpec& machine) {
        machine.speed_thousandths *= speedup;
        machine.exit_on_out_of_memory = false;
    };
    if (scenario.cluster.brokers.machine)
        lift_machine(*scenario.cluster.brokers.machine);
    for (auto& [id, machine] : scenario.cluster.broker_machines)
        lift_machine(machine);
}

kafka::Step broker_step(kafka::Verb verb, std::int32_t broker, sim::Duration at)
{
    kafka::Step step{.trigger = kafka::At{at}};
    step.action.verb = verb;
    step.action.target = {
        {kafka::parse_selector_term(fmt::format("broker:{}", broker)).value.value()}};
    return step;
}

struct MachineCounters {
    kafka::MachineUse use;
    std::map<std::string, std::int64_t> busy_ms{};  // Of the cores and of each thread pool.
};

MachineCounters machine_counters(kafka::Cluster const& cluster, kafka::NodeId node)
{
    MachineCounters counters{kafka::view::machine_use(cluster, node).value_or(kafka::MachineUse{})};
    for (auto const& [name, work, resource] :
         kafka::broker_resource_work(cluster.situation(), node))
        if (resource == kafka::Hardware::cpu)
            counters.busy_ms[name] = work;
    return counters;
}

// Calls visit(kafka::view::Replica const&).
template <class Visit>
void for_each_hosted_replica(kafka::Cluster const& cluster, kafka::BrokerId broker,
                             Visit const& visit)
{
    for (kafka::DescribedLogDir const& directory : kafka::view::log_dirs(cluster, broker))
        for (kafka::DescribedReplica const& described : directory.replicas)
            if (auto const replica = kafka::view::replica(cluster, broker, described.partition))
                visit(*replica);
}

BrokerUsage broker_usage(kafka::Cluster const& cluster, kafka::NodeId node, MachineCounters before,
                         TrafficCounts const& traffic)
{
    MachineCounters const after = machine_counters(cluster, node);
    auto const rate = [&](std::uint64_t kafka::MachineUse::* bytes) {
        return traffic.per_second(static_cast<std::int64_t>(
            after.use.*bytes - std::min(after.use.*bytes, before.use.*bytes)));
    };
    BrokerUsage usage{.in_rate = rate(&kafka::MachineUse::bytes_in),
                      .out_rate = rate(&kafka::MachineUse::bytes_out),
                      .heap_bytes = kafka::estimate_footprint(cluster.engine(), node).heap};
    for (auto const& [name, busy_ms] : after.busy_ms)
        if (UsedPart const busy{busy_ms - before.busy_ms[name],
                                std::max<std::int64_t>(traffic.window.ms(), 1)};
            usage.busiest_threads.empty() || busy > usage.busy) {
            usage.busiest_threads = name;
            usage.busy = busy;
        }
    kafka::BrokerId const broker = cluster.broker_id(node);
    for_each_hosted_replica(cluster, broker, [&](kafka::view::Replica const& replica) {
        kafka::TopicPartition const id = replica.partition;
        auto const written = traffic.partitions.find(id);
        usage.replicas.push_back(
            {cluster.names().topic(id.topic), id.partition,
             static_cast<std::int32_t>(replica.directory),
             written == traffic.partitions.end() ? 0 : traffic.per_second(written->second.bytes),
             kafka::view::topic_config(cluster, broker, id),
             std::ssize(kafka::view::producers(cluster, replica)),
             written == traffic.partitions.end()
                 ? 0
                 : written->second.bytes / std::max<std::int64_t>(written->second.batches, 1)});
    });
    return usage;
}

// The mean of the step's intervals; nothing unless it restarts clients without end.
std::optional<sim::Duration> client_restart_interval(kafka::Step const& step)
{
    auto const* const repeated = std::get_if<kafka::Every>(&step.trigger);
    if (repeated == nullptr || repeated->until || repeated->count ||
        (step.action.verb != kafka::Verb::bounce && step.action.verb != kafka::Verb::kill_client))
        return std::nullopt;
    return mean_duration(repeated->every);
}

// Adds the growth of the broker's logs since they had `sizes`, and notes whether it is in sync for
// all its partitions.
void update_rebuild(Rebuild& progress, std::map<kafka::TopicPartition, std::int64_t>& sizes,
                    kafka::Cluster const& cluster, kafka::BrokerId broker)
{
    progress.is_running = cluster.running(cluster.broker_node(broker).value());
    progress.is_complete = progress.is_running;
    if (!progress.is_running)
        return;
    for (kafka::DescribedLogDir const& directory : kafka::view::log_dirs(cluster, broker))
        for (kafka::DescribedReplica const& replica : directory.replicas) {
            auto const size = static_cast<std::int64_t>(replica.size);
            progress.copied_bytes +=
                std::max<std::int64_t>(size - std::exchange(sizes[replica.partition], size), 0);
        }
    cluster.image().for_each_partition([&](kafka::TopicPartition, auto const& state) {
        if (state.has_replica(broker) && std::ranges::count(state.isr, broker) == 0)
            progress.is_complete = false;
    });
    progress.is_complete = progress.is_complete && progress.copied_bytes != 0;
}

// "shop waited mostly because ..."
std::string slowest_write_wait(kafka::DelayAccount const& delays)
{
    sim::Duration longest = kafka::notable_delay;
    std::string text;
    for (kafka::WorkloadDelays const& workload : delays.workloads)
        for (auto const* const delay : {&workload.after_start, &workload.unfinished})
            if (workload.role == kafka::WorkloadDelays::Role::producer && *delay &&
                (*delay)->total() > longest) {
                longest = (*delay)->total();
                text = fmt::format("{} waited mostly because {}", workload.name,
                                   reason_text(largest_part(**delay).reason));
            }
    return text;
}

}  // namespace

std::map<std::string, TopicWriters> topic_writers(kafka::Scenario const& scenario)
{
    std::map<std::string, TopicWriters> topics;
    for (kafka::Workload const& workload : scenario.workloads) {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
        if (workload.count == 0 || (producer == nullptr && transform == nullptr))
            continue;
        sim::Duration const behind = producer != nullptr ? producer->behind : 0_s;
        kafka::ValueSpec const& value = producer != nullptr ? producer->value : transform->value;
        for (std::string const& topic : kafka::declared_outputs(workload)) {
            TopicWriters& writers = topics.try_emplace(topic, behind, behind).first->second;
            writers = {std::min(writers.least_behind, behind),
                       std::max(writers.most_behind, behind),
                       writers.has_tombstones || value.tombstones.ppb != 0};
        }
    }
    return topics;
}

std::pair<std::int64_t, char const*> retained_seconds(ReplicaUsage const& replica)
{
    kafka::TopicConfig const& config = *replica.config;
    std::pair<std::int64_t, char const*> kept{unlimited_seconds, ""};
    if (!config.cleanup_policy.deletes)
        return kept;
    // A segment expires with its newest timestamp.
    sim::Duration const age = config.message_timestamp_type == kafka::TimestampType::create_time
                                  ? replica.writers.least_behind
                                  : 0_s;
    if (config.retention != sim::Duration::forever())
        kept = {std::max(config.retention - age, 0_s).ms() / 1000,
                age > 0_s ? "old timestamps and retention.ms" : "retention.ms"};
    if (config.retention_bytes >= 0 && replica.write_rate != 0 &&
        config.retention_bytes / replica.write_rate < kept.first)
        kept = {config.retention_bytes / replica.write_rate, "retention.bytes"};
    return kept;
}

sim::Duration mean_duration(kafka::DurationSpec const& spec)
{
    constexpr std::uint64_t samples = 20'000;
    sim::Distribution const distribution = spec.distribution().at_least(0);
    if (distribution.is_constant())
        return sim::Duration{distribution.lowest()};
    sim::Wide sum = 0;
    for (std::uint64_t i = 0; i < samples; ++i)
        sum += distribution.sample_from(sim::mix64(i));
    return sim::Duration{static_cast<std::int64_t>(sum / samples)};
}

UsageRuns::UsageRuns(kafka::Scenario const& file, std::uint64_t seed, Workers& workers)
    : file_(file), setup_(make_setup(file, {})), seed_(seed), workers_(workers)
{
    scale_for_counters(setup_, workers.scaling);
    // The replicas must be where their stored data is.
    for (kafka::Topic& topic : setup_.scenario.topics)
        if (auto const own = std::ranges::find(file.topics, topic.name, &kafka::Topic::name);
            own != file.topics.end())
            topic.assignment = kafka::with_stored_placement(*own, file).assignment;
}

template <class Drive>
bool UsageRuns::run(kafka::Scenario scenario, Drive const& drive)
{
    scenario.run.seed = seed_;
    scenario.run.max_events = INT64_MAX;  // The time is limited.
    auto const shared = std::make_shared<kafka::Scenario const>(std::move(scenario));
    CampaignRunner& runner = *workers_.runner;
    RunRecord record;
    bool is_stopped = false;
    keep_failure(record, [&] {
        kafka::Cluster cluster(shared, seed_);
        drive(cluster, [&](sim::Duration time) {
            while (!is_stopped && !cluster.over() && cluster.now() < sim::Instant{} + time) {
                cluster.run_until(std::min(cluster.now() + 1_s, sim::Instant{} + time));
                is_stopped = runner.must_stop();
            }
        });
        workers_.events += cluster.events_handled();
    });
    ++workers_.runs;
    if (is_stopped)
        throw Stopped{};
    if (record.outcome == Outcome::broken)
        runner.add_internal_error(record.error, seed_, shared);
    return record.outcome != Outcome::broken;
}

std::optional<Usage> UsageRuns::measure(std::vector<std::int32_t> const& stopped,
                                        std::int64_t speedup)
{
    kafka::Scenario scenario = setup_.scenario;
    lift_hardware_limits(scenario, speedup);
    for (std::int32_t const broker : stopped)
        scenario.timeline.push_back(broker_step(kafka::Verb::shutdown, broker, setup_.start));
    // The clients have then found the new leaders, and caught up.
    sim::Duration const begin =
        setup_.start + (stopped.empty() ? 0_s : setup_.timeout) + timeout_margin;
    sim::Duration const last = begin + (stopped.empty() ? longest_usage_window : usage_window);
    scenario.run.duration = last + 1_s;
    Usage usage;
    std::map<std::string, TopicWriters> writers = topic_writers(scenario);
    auto const drive = [&](kafka::Cluster& cluster, auto const& advance_to) {
        TrafficCounter counter(cluster);
        advance_to(begin);
        std::map<kafka::NodeId, MachineCounters> before;
        for (kafka::NodeId const node : cluster.brokers())
            before.emplace(node, machine_counters(cluster, node));
        counter.begin();
        sim::Duration end = begin;
        do {
            end = end + usage_window;
            advance_to(end);
        } while (end < last && cluster.events_handled() < cheap_events);
        usage.traffic = counter.counts();
        usage.acknowledged_rate = usage.traffic.per_second(usage.traffic.acknowledged_bytes);
        for (kafka::NodeId const node : cluster.brokers())
            if (cluster.running(node)) {
                BrokerUsage& own = usage.brokers[cluster.broker_id(node).value] =
                    broker_usage(cluster, node, before.at(node), usage.traffic);
                own.in_rate = own.in_rate * setup_.wire_percent / 100;
                own.out_rate = own.out_rate * setup_.wire_percent / 100;
                for (ReplicaUsage& replica : own.replicas)
                    replica.writers = writers[replica.topic];
            }
    };
    return run(std::move(scenario), drive) ? std::optional{usage} : std::nullopt;
}

AbandonedProducers UsageRuns::abandoned_producers()
{
    constexpr sim::Duration longest_interval = 10_min;
    AbandonedProducers result;
    kafka::Scenario scenario = setup_.scenario;
    sim::Duration interval;
    for (kafka::Step const& step : file_.timeline) {
        std::optional<sim::Duration> const own = client_restart_interval(step);
        if (own > longest_interval) {
            result.is_complete = false;
        } else if (own) {
            interval = std::max(interval, *own);
            scenario.timeline.push_back(
                {.trigger = kafka::Every{std::get<kafka::Every>(step.trigger).every, setup_.start},
                 .action = step.action});
        }
    }
    if (interval == 0_s)
        return result;
    lift_hardware_limits(scenario, 1);
    // A rolling bounce reaches its steady rate only when its first round has ended.
    sim::Duration begin = setup_.start + interval;
    for (kafka::Step const& step : scenario.timeline)
        if (step.action.verb == kafka::Verb::bounce) {
            auto const* const details = std::get_if<kafka::BounceDetails>(&step.action.with);
            sim::Duration const each =
                details != nullptr ? details->each : kafka::BounceDetails{}.each;
            for (kafka::Workload const& workload : scenario.workloads)
                begin = std::max(begin,
                                 setup_.start + std::min(each * workload.count, longest_interval));
        }
    result.within = interval * (10_s / interval + 1);
    scenario.run.duration = begin + result.within + interval + 2_s;
    std::set<kafka::ProducerId> started;
    auto const drive = [&](kafka::Cluster& cluster, auto const& advance_to) {
        advance_to(begin);
        cluster.listen_to_facts([&](kafka::check::Fact const& fact) {
            // A transactional producer keeps its ID, and gets a new epoch.
            if (auto const* const id = get_if<kafka::ProducerIdAllocated>(&fact.is);
                id != nullptr && id->producer_epoch == 0)
                started.insert(id->producer_id);
        });
        advance_to(begin + result.within);
        cluster.listen_to_facts({});
        advance_to(begin + result.within + interval + 1_s);  // They have all stopped.
        for (kafka::NodeId const node : cluster.brokers()) {
            kafka::BrokerId const broker = cluster.broker_id(node);
            if (cluster.running(node))
                for_each_hosted_replica(cluster, broker, [&](kafka::view::Replica const& replica) {
                    for (kafka::ProducerEntry const& entry :
                         kafka::view::producers(cluster, replica))
                        result.entries[broker.value] += started.contains(entry.producer_id) ? 1 : 0;
                });
        }
    };
    result.is_complete = run(std::move(scenario), drive) && result.is_complete;
    return result;
}

std::optional<Rebuild> UsageRuns::rebuild(std::int32_t broker, kafka::Verb fault)
{
    constexpr sim::Duration longest_rebuild = 5_min;
    bool const wipes = fault == kafka::Verb::disk_wipe;
    // An active controller that returns without its disk exits, unless another has taken over.
    sim::Duration const down = wipes && file_.cluster.controllers.combined ? setup_.session : 1_s;
    kafka::Scenario scenario = setup_.scenario;
    for (kafka::Topic& topic : scenario.topics)
        if (auto const own = std::ranges::find(file_.topics, topic.name, &kafka::Topic::name);
            own != file_.topics.end() && own->replication_factor > 1)
            topic.stored = own->stored;
    // The consumers have read the stored data.
    for (kafka::Workload& workload : scenario.workloads)
        if (auto* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is)) {
            reader->config["auto.offset.reset"] = "latest";
            reader->from.reset();
        }
    scenario.timeline = {broker_step(fault, broker, setup_.start)};
    if (wipes)
        scenario.timeline.back().action.lasts = kafka::DurationSpec::constant(down);
    else
        scenario.timeline.back().action.with = kafka::CleanRestartDetails{down};
    scenario.run.duration = setup_.start + down + longest_rebuild + 2 * setup_.timeout;
    Rebuild result;
    auto const drive = [&](kafka::Cluster& cluster, auto const& advance_to) {
        kafka::NodeId const node = cluster.broker_node(kafka::BrokerId{broker}).value();
        cluster.track_delays();
        advance_to(setup_.start - 1_s);
        std::uint32_t const incarnation = cluster.incarnation(node);
        std::map<kafka::TopicPartition, std::int64_t> sizes;
        std::int64_t copied_at_half = 0;
        for (sim::Duration time = 1_s; time <= longest_rebuild && !result.is_complete;
             time = time + 1_s) {
            advance_to(setup_.start + down + time);
            update_rebuild(result, sizes, cluster, kafka::BrokerId{broker});
            if (time <= longest_rebuild / 2)
                copied_at_half = result.copied_bytes;
            // Until its session has expired, a wiped broker is still in the ISRs.
            result.is_complete = result.is_complete && cluster.incarnation(node) != incarnation &&
                                 (!wipes || time >= setup_.session);
            result.time = time;
        }
        result.copy_rate = (result.copied_bytes - copied_at_half) * 2000 / longest_rebuild.ms();
        advance_to(cluster.now() - sim::Instant{} + setup_.timeout);  // For the pending writes.
        kafka::RunResult const run = cluster.stop("the rebuild was measured");
        result.slowest_wait = slowest_write_wait(*run.delays);
        for (kafka::ClientResult const& client : run.clients) {
            result.slowest_write =
                std::max(result.slowest_write, sim::Duration{client.latency_max_us * 1000});
            result.failed_sends += client.records_failed + client.records_unknown;
        }
    };
    return run(std::move(scenario), drive) ? std::optional{result} : std::nullopt;
}

}  // namespace odradek::cli::assess
