// The metrics, result tables and notices of tiered storage.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "model/check/tiered/partition_tiers.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "model/cluster/tiered/tier_statistics.h"

namespace odradek::kafka::tiered {

struct MonitoredPartition {
    PartitionTiers tiers;
    TierStatistics statistics;

    SegmentTotals remote_totals() const;
};
using MonitoredPartitions = std::map<TopicPartition, MonitoredPartition>;

// -- tier_metrics.cpp
std::optional<ReplicaView> view_replica(Situation const& cluster, BrokerId broker,
                                        TopicPartition id);
std::optional<ReplicaView> view_leader(Situation const& cluster, TopicPartition id);
std::optional<std::int64_t> tier_metric(std::string_view name, Labels const& labels,
                                        MonitoredPartitions const& partitions,
                                        Situation const& cluster);

// -- disk_tables.cpp
// The reason that each local segment is still on its disk.
ResultTable local_segment_table(MonitoredPartitions const& partitions, Situation const& cluster);
// The estimated length of a store outage that fills each disk.
ResultTable outage_tolerance_table(MonitoredPartitions const& partitions, Situation const& cluster);

// -- tier_results.cpp
// Describes an unfinished replica rebuild, upload or remote deletion; empty if there is none.
std::string pending_work(MonitoredPartition const& partition,
                         std::optional<ReplicaView> const& leader);
void add_tier_results(MonitoredPartitions const& partitions, ResultTable local_segments,
                      Situation const& cluster, std::vector<check::Violation> const& violations,
                      RunResult& result);

}  // namespace odradek::kafka::tiered
