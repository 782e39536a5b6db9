#include "tools/cli/report/partitions_over_time.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/any.h"
#include "model/cluster/figures/outage_figures.h"

namespace odradek::report {

static std::vector<std::int32_t> ids_of(std::vector<kafka::BrokerId> const& brokers)
{
    std::vector<std::int32_t> ids;
    for (kafka::BrokerId const broker : brokers)
        ids.push_back(broker.value);
    return ids;
}

Place PartitionsOverTime::place_of(kafka::Cluster const& cluster, kafka::TopicPartition partition)
{
    auto const [topic, is_new_topic] = topic_places_.try_emplace(partition.topic, topics_.size());
    if (is_new_topic)
        topics_.push_back({cluster.names().topic(partition.topic), {}});
    auto const [place, is_new] = places_.try_emplace(partition, partitions_.size());
    if (is_new) {
        RecordedPartition recorded;
        recorded.name = cluster.names().partition(partition);
        recorded.topic = topic->second;
        partitions_.push_back(std::move(recorded));
    }
    return place->second;
}

void PartitionsOverTime::observe(kafka::Cluster const& cluster,
                                 kafka::Observation const& observation)
{
    auto const* const changed = get_if<kafka::PartitionChanged>(&observation);
    if (changed == nullptr)
        return;
    RecordedPartition& partition = partitions_[place_of(cluster, changed->partition)];
    sim::Instant const now = cluster.now();
    partition.replicas.set(now, ids_of(changed->replicas));
    partition.isr.set(now, ids_of(changed->isr));
    partition.leader.set(now, {changed->leader.value, changed->leader_epoch.value});
}

void PartitionsOverTime::add_outages(kafka::Cluster const& cluster, RecordedRun& run)
{
    using Kind = kafka::OutageFigures::Kind;
    constexpr std::size_t limit = 200;  // Only the longest outages are kept.
    cluster.outages().for_each(cluster.now(), [&](kafka::TopicPartition partition, Kind kind,
                                                  sim::Instant from, sim::Instant to) {
        run.outages.push_back({place_of(cluster, partition), from, to,
                               kind == Kind::leaderless      ? "leaderless"
                               : kind == Kind::under_min_isr ? "under-min-isr"
                                                             : "unwritable"});
    });
    std::stable_sort(run.outages.begin(), run.outages.end(),
                     [](RecordedOutage const& a, RecordedOutage const& b) {
                         return a.to - a.from > b.to - b.from;
                     });
    run.outages.resize(std::min(run.outages.size(), limit));
    std::stable_sort(
        run.outages.begin(), run.outages.end(),
        [](RecordedOutage const& a, RecordedOutage const& b) { return a.from < b.from; });
}

void PartitionsOverTime::finish(kafka::Cluster const& cluster,
                                std::map<kafka::TopicPartition, std::vector<RecordedLog>> logs,
                                RecordedRun& run) &&
{
    for (auto& [partition, partition_logs] : logs)
        partitions_[place_of(cluster, partition)].logs = std::move(partition_logs);
    for (RecordedTopic& topic : topics_)
        for (auto const& [key, value] : cluster.image().topic_configs(topic.name))
            topic.config.emplace(key, value);
    add_outages(cluster, run);
    run.topics = std::move(topics_);
    run.partitions = std::move(partitions_);
}

}  // namespace odradek::report
