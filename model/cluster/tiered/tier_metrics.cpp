// Offsets are the minimum over the selected partitions, times the maximum, and all others the sum.
#include <algorithm>
#include <string>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"
#include "model/cluster/process.h"
#include "model/cluster/tiered/tier_results.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

namespace {

bool label_selects(Labels const& labels, std::string_view label, std::string const& value)
{
    auto const found = labels.find(label);
    return found == labels.end() || found->second == value;
}

// Only the proposed fix of KAFKA-17552 searches the remote tier.
Offset max_timestamp_offset(ReplicaView const& replica, PartitionTiers const& tiers,
                            ProtocolSwitches const& switches)
{
    TimestampAndOffset best =
        replica.log.offset_of_latest_time().value_or(TimestampAndOffset{-1, no_offset, no_epoch});
    if (replica.log.start() < replica.log.local_start() &&
        fixed_or_hit(proposed_fix(switches[rule::max_timestamp_searches_remote]),
                     "max-timestamp-searches-remote"))
        tiers.scan_remote(replica.broker, {replica.log.start(), replica.log.local_start()},
                          [&](BatchRef const& batch) {
                              for (std::int32_t i = 0; i < batch->record_count; ++i)
                                  if (batch->timestamp_ms(i) > best.timestamp_ms)
                                      best = {batch->timestamp_ms(i), batch->offset(i), no_epoch};
                              return true;
                          });
    return best.offset;
}

struct TierMetric {
    std::string_view name;
    Labels const& labels;
    Situation const& cluster;
    std::optional<std::int64_t> value{};

    bool selects(BrokerId broker) const
    {
        return label_selects(labels, "broker", std::to_string(broker.value));
    }
    void sum(std::string_view metric, std::int64_t amount)
    {
        if (name == metric)
            value = value.value_or(0) + amount;
    }
    void least(std::string_view metric, Offset offset)
    {
        if (name == metric)
            value = std::min(value.value_or(offset.value), offset.value);
    }

    void add(ReplicaView const& replica, PartitionTiers const& tiers, BrokerId leader)
    {
        Log const& log = replica.log;
        least("log-start", log.start());
        least("local-start", log.local_start());
        least("highest-remote-offset", log.highest_remote_offset());
        if (name == "max-timestamp-offset")
            least(name, max_timestamp_offset(replica, tiers, cluster.scenario.protocol));
        sum("local.bytes", static_cast<std::int64_t>(log.size_bytes()));
        sum("local.segments", static_cast<std::int64_t>(log.segments().size()));
        SegmentTotals const lag =
            replica.broker == leader && replica.uploads() ? replica.copy_lag() : SegmentTotals{};
        sum("copy-lag.bytes", lag.bytes);
        sum("copy-lag.segments", lag.segments);
    }
    void add(RemoteTraffic const& traffic)
    {
        sum("uploads", traffic.uploads);
        sum("uploads.failed", traffic.failed_uploads);
        sum("reads", traffic.reads);
        sum("reads.bytes", traffic.read_bytes);
        sum("reads.failed", traffic.read_errors + traffic.timed_out);
    }
    void add(ReplicaCatchUp const& rebuild)
    {
        sum("rebuild.records", rebuild.records);
        if (name == "rebuild.time")
            value = std::max(value.value_or(0),
                             (rebuild.joined.value_or(cluster.now()) - rebuild.began).ns);
    }
    void add(TopicPartition id, MonitoredPartition const& partition)
    {
        if (name.starts_with("remote.")) {
            SegmentTotals const remote = partition.remote_totals();
            sum("remote.bytes", remote.bytes);
            sum("remote.segments", remote.segments);
        }
        for (auto const& [broker, traffic] : partition.statistics.traffic)
            if (selects(broker))
                add(traffic);
        for (ReplicaCatchUp const& rebuild : partition.statistics.rebuilds())
            if (selects(rebuild.broker))
                add(rebuild);
        if (PartitionRegistration const* const state = cluster.image().partition(id))
            for (BrokerId const broker : state->replicas)
                if (labels.contains("broker") ? selects(broker) : broker == state->leader)
                    if (auto const replica = view_replica(cluster, broker, id))
                        add(*replica, partition.tiers, state->leader);
    }
};

}  // namespace

SegmentTotals MonitoredPartition::remote_totals() const
{
    SegmentTotals totals;
    for (auto const& [key, segment] : tiers.segments())
        if (segment.stored)
            totals.add(segment.metadata->bytes);
    return totals;
}

std::optional<ReplicaView> view_replica(Situation const& cluster, BrokerId broker,
                                        TopicPartition id)
{
    std::optional<NodeId> const node = cluster.roster.broker_node(broker);
    Partition const* const replica = cluster.replica(broker, id);
    if (!node || replica == nullptr || !cluster.engine.running(*node))
        return std::nullopt;
    Broker const& server = *cluster.engine.process(*node).as<Broker>();
    return ReplicaView{broker,
                       *replica,
                       replica->log(),
                       replica->topic(),
                       *server.config().broker,
                       static_cast<RemoteLogManager const*>(server.service(Owner::tiered)),
                       cluster.engine.wall(cluster.engine.host_of(*node))};
}

std::optional<ReplicaView> view_leader(Situation const& cluster, TopicPartition id)
{
    PartitionRegistration const* const state = cluster.image().partition(id);
    return view_replica(cluster, state != nullptr ? state->leader : no_broker, id);
}

std::optional<std::int64_t> tier_metric(std::string_view name, Labels const& labels,
                                        MonitoredPartitions const& partitions,
                                        Situation const& cluster)
{
    TierMetric metric{name.substr(name.find('.') + 1), labels, cluster};
    metric.add(RemoteTraffic{});
    for (auto const& [id, partition] : partitions)
        if (partition.tiers.ever_tiered &&
            label_selects(labels, "topic", cluster.names.topic(id.topic)) &&
            label_selects(labels, "partition", std::to_string(id.partition)))
            metric.add(id, partition);
    return metric.value;
}

}  // namespace odradek::kafka::tiered
