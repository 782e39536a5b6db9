#include "tools/assess/plan/slice.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "model/scenario/conditions/needs.h"
#include "model/scenario/extensions.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/explore/space/reduction.h"
#include "tools/assess/findings/scenario_edits.h"
#include "tools/assess/plan/setup.h"

namespace odradek::cli::assess {

namespace {

using TopicNames = std::set<std::string>;

TopicNames connected_topics(kafka::Scenario const& scenario, std::string const& topic)
{
    TopicNames kept{topic};
    for (std::size_t before = 0; std::exchange(before, kept.size()) != kept.size();)
        for (kafka::Workload const& workload : scenario.workloads)
            if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is)) {
                TopicNames ends{transform->topics.begin(), transform->topics.end()};
                ends.insert(transform->to.begin(), transform->to.end());
                if (std::ranges::any_of(ends, [&](auto const& end) { return kept.contains(end); }))
                    kept.merge(ends);
            }
    for (kafka::Topic const& other : scenario.topics)
        if (explore::is_kafka_topic(other.name) ||
            other.config.contains("errors.deadletterqueue.group.enable"))
            kept.insert(other.name);
    return kept;
}

void keep_clients_of(TopicNames const& kept, kafka::Scenario& scenario)
{
    auto const is_removed = [&](std::string const& topic) {
        return !topic.empty() && !kept.contains(topic);
    };
    std::erase_if(scenario.workloads, [&](kafka::Workload const& workload) {
        return std::ranges::none_of(kept, [&](std::string const& topic) {
            return explore::writes_topic(workload, topic) || explore::reads_topic(workload, topic);
        });
    });
    for (kafka::Workload& workload : scenario.workloads)
        if (auto* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is)) {
            std::int64_t const per = producer->rate->per.ns * std::ssize(producer->topics);
            std::erase_if(producer->topics, is_removed);
            std::int64_t const events = producer->rate->events * std::ssize(producer->topics);
            producer->rate = writable_rate({events, {per}});
        } else if (auto* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is)) {
            std::erase_if(reader->topics, is_removed);
            if (reader->share)
                std::erase_if(reader->share->rules,
                              [&](auto const& rule) { return is_removed(rule.topic); });
        }
}

// Fewer partitions must not leave a member idle, or hide a partition that the scenario names.
std::int32_t partitions_to_keep(kafka::Topic const& topic, kafka::Scenario const& scenario)
{
    bool is_fixed = topic.config.contains("retention.bytes") ||
                    scenario.cluster.config.contains("log.retention.bytes");
    std::int32_t members = 0;
    for (kafka::Workload const& workload : scenario.workloads) {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
        members += producer == nullptr ? workload.count : 0;
        is_fixed = is_fixed ||
                   (producer != nullptr && !producer->partitioner.empty() &&
                    !producer->partitioner.name) ||
                   (reader != nullptr && (!reader->partitions.empty() || reader->share));
    }
    return is_fixed ? topic.partitions
                    : std::min(topic.partitions, std::max(slice_partitions, members));
}

// Keeps the partitions that are spread worst.
void remove_partitions(kafka::Topic& topic, kafka::Scenario const& scenario)
{
    if (std::exchange(topic.partitions, partitions_to_keep(topic, scenario)) == topic.partitions)
        return;
    std::multimap<std::int64_t, std::vector<std::int32_t>> by_spread;
    for (auto const& [partition, replicas] : std::exchange(topic.assignment, {}))
        by_spread.emplace(replicas_after_rack_loss(replicas, scenario.cluster), replicas);
    for (std::int32_t index = 0; auto const& [spread, replicas] : by_spread)
        if (index < topic.partitions)
            topic.assignment[index++] = replicas;
}

void remove_references(TopicNames const& kept, kafka::Scenario& scenario)
{
    std::map<std::string, std::set<std::string>> names{{"topic", kept}};
    for (kafka::Workload const& workload : scenario.workloads) {
        names["workload"].insert(workload.name);
        names["group"].insert(kafka::group_id_of(workload));
    }
    auto const is_removed = [&](std::string const& kind, std::string const& name) {
        return !name.empty() && name != "*" && !explore::is_kafka_topic(name) &&
               !names[kind].contains(name);
    };
    remove_dangling_references(
        scenario, [&](std::string const& topic) { return kept.contains(topic); }, is_removed);
    allow_idle_checks(scenario);
    std::erase_if(scenario.groups,
                  [&](auto const& group) { return is_removed("group", group.first); });
}

}  // namespace

std::int64_t replicas_after_rack_loss(std::vector<std::int32_t> const& replicas,
                                      kafka::ClusterSpec const& cluster)
{
    std::map<std::string, std::int64_t> in_rack;
    std::int64_t most = 0;
    for (std::int32_t const broker : replicas)
        most = std::max(most, ++in_rack[cluster.rack_of_broker(broker)]);
    return std::ssize(replicas) - most;
}

void reduce_to_slice(kafka::Scenario& scenario, std::string const& topic)
{
    TopicNames const kept = connected_topics(scenario, topic);
    std::erase_if(scenario.topics,
                  [&](kafka::Topic const& other) { return !kept.contains(other.name); });
    keep_clients_of(kept, scenario);
    remove_references(kept, scenario);
    // Quotas, machines and disks limit each broker, so the load must stay spread as it is.
    if (!scenario.quotas.empty() || scenario.cluster.has_machines() ||
        scenario.storage.by_default.capacity_bytes)
        return;
    for (kafka::Topic& each : scenario.topics)
        remove_partitions(each, scenario);
    explore::remove_idle_brokers(scenario);
}

}  // namespace odradek::cli::assess
