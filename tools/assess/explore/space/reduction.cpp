#include "tools/assess/explore/space/reduction.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/config/server_config.h"
#include "model/base/text/name_pattern.h"
#include "model/cluster/findings/balance.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/properties/condition_parts.h"
#include "model/scenario/reader.h"
#include "tools/assess/explore/space/baseline.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/findings/fault_times.h"
#include "tools/assess/findings/scenario_edits.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

constexpr kafka::Rate reduced_rate{1, light_send_interval};
// Our choices. The clients start before the first fault, and a transaction then takes 2 s.
constexpr sim::Duration reduced_client_start = 5_s;
constexpr std::int64_t max_transaction_records = 4;

kafka::Workload reduce_workload(kafka::Workload workload, std::string const& topic)
{
    // The members of a share group compete for the same partition.
    workload.count =
        kafka::share_spec_of(workload) != nullptr ? std::clamp(workload.count, 1, 2) : 1;
    workload.start = reduced_client_start;
    if (auto* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is)) {
        reader->topics = {topic};
        reader->topic_pattern.clear();
        reader->partitions.clear();
        return workload;
    }
    if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is)) {
        kafka::ProducerWorkload output;
        output.config = transform->producer_config;
        workload.is = std::move(output);
    }
    auto& producer = std::get<kafka::ProducerWorkload>(workload.is);
    producer.topics = {topic};
    producer.rate = reduced_rate;
    producer.arrival = kafka::Arrival::steady;
    producer.partitioner = {};
    if (producer.config.contains("transactional.id"))
        producer.transactions.records =
            std::min<std::int64_t>(producer.transactions.records, max_transaction_records);
    return workload;
}

// A key that is equal for workloads whose reduced forms differ only in names and IDs.
std::string anonymous_text(kafka::Workload const& workload, kafka::Scenario const& scenario)
{
    kafka::Scenario holder;
    kafka::Workload& copy = holder.workloads.emplace_back(reduce_workload(workload, "topic"));
    copy.name = kafka::repeats_failed_sends(workload) ? "workload-repeating" : "workload";
    auto* const reader = std::get_if<kafka::ReaderWorkload>(&copy.is);
    if (reader != nullptr && reader->group && !scenario.groups.contains(reader->group->group))
        reader->group->group = "group";
    kafka::ConfigMap& config = reader != nullptr ? reader->config : *producer_config(copy, "topic");
    config.erase("client.id");
    if (config.contains("transactional.id"))
        config["transactional.id"] = "id";
    // Link rules and allowed failures can refer to a workload by name.
    auto const names_it = [&](kafka::Allow const& entry) {
        return kafka::belongs_to_subject(workload, {{}, entry.group, entry.workload});
    };
    bool const is_named = !scenario.network.links.empty() ||
                          std::ranges::any_of(scenario.expect.allow, names_it) ||
                          std::ranges::any_of(scenario.expect.allow_causes, names_it);
    return (is_named ? workload.name : "") + kafka::resolved_json(holder);
}

// One workload for each distinct combination of client settings.
std::map<std::string, kafka::Workload const*> distinct_clients(kafka::Scenario const& scenario,
                                                               std::string const& topic)
{
    std::map<std::string, kafka::Workload const*> clients;
    for (kafka::Workload const& workload : scenario.workloads)
        if (writes_topic(workload, topic) || reads_topic(workload, topic))
            clients.emplace(anonymous_text(workload, scenario), &workload);
    return clients;
}

// An automatically created topic has no declaration.
kafka::ConfigMap declared_config(kafka::Scenario const& scenario, std::string const& topic)
{
    auto const found = std::ranges::find(scenario.topics, topic, &kafka::Topic::name);
    if (found != scenario.topics.end())
        return found->config;
    if (topic == "__consumer_offsets")
        return {{"cleanup.policy", "compact"}};
    if (topic != "__transaction_state")
        return {};
    auto const broker = kafka::resolve_broker_config(
        scenario.run.kafka, scenario.cluster.config_of_broker(scenario.cluster.brokers.first_id));
    return {{"cleanup.policy", "compact"},
            {"min.insync.replicas", std::to_string(broker.transaction_state_log_min_isr)},
            {"unclean.leader.election.enable", "false"}};
}

// A run of the search lasts minutes and writes a few kilobytes. If neither the topic's limit nor
// the broker's default can be reached, the topic behaves as it would without the setting.
bool can_affect_search(kafka::Scenario const& scenario, std::string const& topic,
                       std::string const& key)
{
    constexpr sim::Duration longest_run = 3600_s;  // Our choice, with a wide margin.
    auto const is_reachable = [&](kafka::TopicConfig const& config) {
        auto const within = [&](sim::Duration limit) {
            return limit >= 0_s && limit < longest_run;
        };
        if (key == "retention.ms")
            return within(config.retention);
        if (key == "delete.retention.ms")
            return within(config.delete_retention);
        if (key == "segment.ms")
            return within(config.segment);
        if (key == "retention.bytes")
            return config.retention_bytes >= 0 && config.retention_bytes < unreachable_bytes;
        return key != "segment.bytes" || config.segment_bytes < unreachable_bytes;
    };
    if (!key.starts_with("segment.") && key.find("retention.") == std::string::npos)
        return true;
    // Tiered storage compares the limits, and old timestamps reach them at once.
    if (kafka::uses_tiered_storage(scenario) || !scenario.cluster.broker_config.empty() ||
        std::ranges::any_of(scenario.workloads, [&](kafka::Workload const& workload) {
            auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
            return producer != nullptr && producer->behind != 0_s && writes_topic(workload, topic);
        }))
        return true;
    auto const broker = kafka::resolve_broker_config(
        scenario.run.kafka, scenario.cluster.config_of_broker(scenario.cluster.brokers.first_id));
    return is_reachable(*broker.topic) ||
           is_reachable(*kafka::resolve_topic_config(scenario.run.kafka,
                                                     declared_config(scenario, topic), broker));
}

// Only the topic's own label means the same for one partition, and for one client of each kind.
void remove_references_to_rest(kafka::Scenario& scenario, std::string const& topic)
{
    kafka::Expect const& expect = scenario.expect;
    if (!expect.metrics.empty() || !expect.final_states.empty() || !expect.never.empty() ||
        !expect.all_invariants)
        allow_idle_checks(scenario);
    for (kafka::LinkRule& link : scenario.network.links)
        for (kafka::Selector* const side : {&link.from, &link.to})
            std::erase_if(side->terms, [](kafka::SelectorTerm const& term) {
                return term.kind == kafka::SelectorKind::client && term.first.value_or(0) != 0;
            });
    remove_dangling_references(
        scenario,
        [&](std::string const& name) {
            return std::ranges::contains(scenario.topics, name, &kafka::Topic::name);
        },
        [&](std::string const& label, std::string const& name) {
            return label != "topic" || name != topic;
        });
}

kafka::Topic single_partition(Subject const& full)
{
    return {.name = full.topic,
            .replication_factor = static_cast<std::int32_t>(full.replicas.size()),
            .assignment = {{0, full.replicas}},
            .config = declared_config(full.scenario, full.topic),
            .source = {}};
}

// An output shares the brokers of the searched partition, so that the faults hit both.
Replicas output_replicas(Subject const& full, std::string const& output)
{
    Replicas replicas = full.replicas;
    auto const declared = std::ranges::find(full.scenario.topics, output, &kafka::Topic::name);
    if (declared == full.scenario.topics.end() || declared->replication_factor < 1)
        return replicas;
    auto const& brokers = full.scenario.cluster.brokers;
    for (std::int32_t id = brokers.first_id; id < brokers.first_id + brokers.count; ++id)
        if (!brokers.is_spare(id) && std::ranges::count(replicas, id) == 0)
            replicas.push_back(id);
    replicas.resize(
        std::min(replicas.size(), static_cast<std::size_t>(declared->replication_factor)));
    return replicas;
}

// A transform runs in the class of its input. In that of its output, a producer stands in for it,
// because a stalled input would hide the loss of new records there.
void keep_transforms(Subject& reduced, Subject const& full)
{
    for (kafka::Workload workload : full.scenario.workloads) {
        auto* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
        if (transform == nullptr)
            continue;
        bool const reads = transforms_topic(workload, full.topic);
        bool const writes = writes_topic(workload, full.topic);
        if (writes && !reads && kafka::repeats_failed_sends(workload))
            reduced.repeating_writers.insert(workload.name);
        if (writes || !reads)
            continue;
        workload.count = 1;
        workload.start = reduced_client_start;
        transform->topics = {full.topic};
        for (std::string const& output : transform->to)
            if (reduced.outputs.insert(output).second)
                reduced.scenario.topics.push_back(single_partition(
                    {full.scenario, output, 0, output_replicas(full, output), full.start}));
        reduced.scenario.workloads.push_back(std::move(workload));
    }
}

Subject reduce_to_partition(Subject const& full)
{
    sim::Duration const lead = std::min(client_starts(full).consumer_lead(), cluster_startup);
    Subject reduced{full.scenario, full.topic, 0, full.replicas,
                    sim::Instant{} + cluster_startup + lead};
    kafka::Scenario& scenario = reduced.scenario;
    scenario.run.duration = cluster_startup + fault_free_time + lead;
    scenario.topics = {single_partition(full)};
    scenario.workloads.clear();
    for (auto const& [settings, workload] : distinct_clients(full.scenario, full.topic))
        scenario.workloads.push_back(reduce_workload(*workload, full.topic));
    for (kafka::Workload& workload : scenario.workloads)
        if (writes_topic(workload, full.topic))
            workload.start = workload.start + lead;
    keep_transforms(reduced, full);
    std::ranges::sort(scenario.workloads, {}, &kafka::Workload::name);
    scenario.cluster.config["offsets.topic.num.partitions"] = "1";
    scenario.cluster.config["transaction.state.log.num.partitions"] = "1";
    remove_references_to_rest(scenario, full.topic);
    reduce_features(scenario, full);
    if (kafka::uses_tiered_storage(scenario) || kafka::uses_share_groups(scenario))
        reduced.start = reduced.start + 5_s;
    return reduced;
}

Subject reduce_internal(Subject const& full)
{
    Subject reduced = reduce_to_partition(
        {full.scenario, full.client_topic, 0, full.client_replicas, full.start});
    reduced.scenario.topics.push_back(single_partition(full));
    std::ranges::sort(reduced.scenario.topics, {}, &kafka::Topic::name);
    reduced.client_topic = std::exchange(reduced.topic, full.topic);
    reduced.client_replicas = std::exchange(reduced.replicas, full.replicas);
    return reduced;
}

// A log with one segment is never cleaned, so its cleanup policy and its keys have no effect.
std::string write_path_key(Subject reduced)
{
    kafka::Scenario& scenario = reduced.scenario;
    std::erase_if(scenario.workloads, [&](kafka::Workload const& workload) {
        return !writes_topic(workload, reduced.topic);
    });
    kafka::ConfigMap& config =
        std::ranges::find(scenario.topics, reduced.topic, &kafka::Topic::name)->config;
    bool const has_one_segment =
        !config.contains("max.compaction.lag.ms") &&
        !scenario.cluster.config.contains("log.cleaner.max.compaction.lag.ms") &&
        std::ranges::none_of(
            std::array{"segment.ms", "segment.bytes", "retention.ms", "retention.bytes"},
            [&](char const* key) { return can_affect_search(scenario, reduced.topic, key); });
    if (has_one_segment)
        config.erase("cleanup.policy");
    for (kafka::Workload& workload : scenario.workloads) {
        auto& producer = std::get<kafka::ProducerWorkload>(workload.is);
        producer.config.emplace("acks", "all");
        if (has_one_segment)
            producer.key = {};
    }
    return settings_key(scenario, reduced.topic) + std::to_string(reduced.repeating_writers.size());
}

std::set<std::string> reader_keys(Subject const& reduced)
{
    std::set<std::string> keys;
    for (kafka::Workload const& workload : reduced.scenario.workloads)
        if (reads_topic(workload, reduced.topic))
            keys.insert(anonymous_text(workload, reduced.scenario));
    return keys;
}

}  // namespace

bool writes_topic(kafka::Workload const& workload, std::string const& topic)
{
    if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is))
        return std::ranges::count(transform->to, topic) != 0;
    auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
    return producer != nullptr && std::ranges::count(producer->topics, topic) != 0;
}

bool reads_topic(kafka::Workload const& workload, std::string const& topic)
{
    auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
    return reader != nullptr && (reader->topic_pattern.empty()
                                     ? std::ranges::count(reader->topics, topic) != 0
                                     : kafka::NamePattern{reader->topic_pattern}.matches(topic));
}

bool transforms_topic(kafka::Workload const& workload, std::string const& topic)
{
    auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
    return transform != nullptr && std::ranges::count(transform->topics, topic) != 0;
}

void remove_idle_brokers(kafka::Scenario& reduced)
{
    kafka::ClusterSpec& cluster = reduced.cluster;
    std::int32_t const first = cluster.brokers.first_id;
    auto const config = kafka::resolve_broker_config(reduced.run.kafka, cluster.config);
    constexpr std::int32_t min_brokers = 6;  // Our choice: two in each of three racks.
    auto const needed =
        std::max<std::int32_t>({min_brokers, config.offsets_topic_replication_factor,
                                config.transaction_state_log_replication_factor});
    if (cluster.brokers.initial_count() <= needed + 2 || !cluster.broker_config.empty() ||
        kafka::uses_tiered_storage(reduced) || kafka::uses_share_groups(reduced))
        return;
    std::set<std::int32_t> kept;
    for (kafka::Topic const& topic : reduced.topics)
        for (auto const& [partition, replicas] : topic.assignment)
            kept.insert(replicas.begin(), replicas.end());
    for (std::int32_t i = 0; cluster.controllers.combined && i < cluster.controllers.count; ++i)
        kept.insert(first + i);
    std::map<std::string, std::int32_t> in_rack;
    for (std::int32_t const id : kept)
        ++in_rack[cluster.rack_of_broker(id)];
    std::vector<std::int32_t> idle;
    for (std::int32_t id = first; id < first + cluster.brokers.count; ++id)
        if (!kept.contains(id) && !cluster.brokers.is_spare(id))
            idle.push_back(id);
    for (auto count = std::ssize(kept); count < needed; ++count) {
        auto const next = std::ranges::min_element(
            idle, {}, [&](std::int32_t id) { return in_rack[cluster.rack_of_broker(id)]; });
        ++in_rack[cluster.rack_of_broker(*next)];
        idle.erase(next);
    }
    cluster.brokers.spare.insert(cluster.brokers.spare.end(), idle.begin(), idle.end());
}

bool is_kafka_topic(std::string const& topic)
{
    return topic == "__consumer_offsets" || topic == "__transaction_state" ||
           topic == "__share_group_state" || topic == "__remote_log_metadata";
}

sim::Duration ClientStarts::consumer_lead() const
{
    return producer && consumer ? std::max(*producer - *consumer, 0_s) : 0_s;
}

ClientStarts client_starts(Subject const& subject)
{
    ClientStarts starts;
    for (kafka::Workload const& workload : subject.scenario.workloads)
        if (writes_topic(workload, subject.topic))
            starts.producer = std::min(starts.producer.value_or(workload.start), workload.start);
        else if (reads_topic(workload, subject.topic))
            starts.consumer = std::min(starts.consumer.value_or(workload.start), workload.start);
    return starts;
}

Subject reduce(Subject const& full)
{
    Subject reduced = full.client_topic.empty() ? reduce_to_partition(full) : reduce_internal(full);
    remove_idle_brokers(reduced.scenario);
    return reduced;
}

std::string settings_key(kafka::Scenario const& scenario, std::string const& topic)
{
    auto const names_topic = [&](kafka::Sometimes const& property) {
        return std::ranges::count(kafka::condition_labels(kafka::whole_condition(property)),
                                  std::pair<std::string, std::string>{"topic", topic}) != 0;
    };
    bool const has_own_expectations =
        std::ranges::any_of(scenario.expect.never, names_topic) ||
        std::ranges::count(scenario.expect.allow, topic, &kafka::Allow::topic) != 0 ||
        std::ranges::count(scenario.expect.allow_causes, topic, &kafka::Allow::topic) != 0 ||
        std::ranges::count(scenario.expect.metrics, kafka::Labels{{"topic", topic}},
                           &kafka::MetricBound::labels) != 0;
    std::string key = has_own_expectations ? topic : "";
    for (auto const& [name, value] : declared_config(scenario, topic))
        if (can_affect_search(scenario, topic, name))
            key += fmt::format("\n{}={}", name, value);
    for (auto const& [settings, workload] : distinct_clients(scenario, topic)) {
        key += settings;
        if (kafka::ShareSpec const* const share = kafka::share_spec_of(*workload);
            share != nullptr &&
            std::ranges::count(share->rules, topic, &kafka::ShareRule::topic) != 0)
            key += topic;
    }
    for (kafka::Workload const& workload : scenario.workloads)
        if (transforms_topic(workload, topic))
            key += "\n" + workload.name;
    return key;
}

bool includes_behaviour(Subject const& wider, Subject const& narrower)
{
    return wider.start == narrower.start && wider.client_topic.empty() &&
           narrower.client_topic.empty() && narrower.outputs.empty() &&
           write_path_key(wider) == write_path_key(narrower) &&
           std::ranges::includes(reader_keys(wider), reader_keys(narrower));
}

kafka::ConfigMap* producer_config(kafka::Workload& workload, std::string const& topic)
{
    if (!writes_topic(workload, topic))
        return nullptr;
    auto* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
    return transform != nullptr ? &transform->producer_config
                                : &std::get<kafka::ProducerWorkload>(workload.is).config;
}

bool uses_topic(kafka::Workload const& workload, std::string const& topic)
{
    return writes_topic(workload, topic) || reads_topic(workload, topic) ||
           transforms_topic(workload, topic);
}

bool has_producer(kafka::Scenario const& scenario, std::string const& topic)
{
    return std::ranges::any_of(scenario.workloads,
                               [&](auto const& workload) { return writes_topic(workload, topic); });
}

void add_default_producer(Subject& subject)
{
    kafka::ProducerWorkload producer;
    producer.topics = {subject.topic};
    producer.rate = reduced_rate;
    producer.key = {kafka::KeySpec::Gen::sequence, 1000};
    producer.partitioner.keys = {{0, 999, subject.partition}};
    add_assumed_producer(subject.scenario, std::move(producer),
                         subject.start - sim::Instant{} - client_startup);
}

Durability durability_of(Subject const& subject)
{
    kafka::Scenario const& scenario = subject.scenario;
    kafka::KafkaVersion const version = scenario.run.kafka;
    auto const topic = kafka::resolve_topic_config(
        version, declared_config(scenario, subject.topic),
        kafka::resolve_broker_config(version,
                                     scenario.cluster.config_of_broker(subject.replicas.front())));
    Durability result{topic->min_insync_replicas, topic->unclean_leader_election_enable};
    for (kafka::Workload workload : scenario.workloads)
        if (kafka::ConfigMap const* const settings = producer_config(workload, subject.topic)) {
            auto const config = kafka::resolve_producer_config(version, *settings);
            if (config.acks != kafka::Acks::all && result.acks != "0")
                result.acks = config.acks == kafka::Acks::none ? "0" : "1";
            result.idempotent = result.idempotent && config.enable_idempotence;
        }
    return result;
}

}  // namespace odradek::cli::explore
