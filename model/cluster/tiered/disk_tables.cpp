// Explains the disk use of tiered partitions, and extrapolates it to an outage of the remote store.
#include <algorithm>
#include <string>
#include <vector>

#include "model/cluster/process.h"
#include "model/cluster/tiered/tier_results.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

namespace {

// `deletable`: this segment and all older ones are past local retention.
std::string reason_for_keeping(ReplicaView const& replica, OffsetSpan span, bool deletable,
                               PartitionTiers const& tiers, Situation const& cluster)
{
    Log const& log = replica.log;
    char const* const overdue = replica.partition.move().cleaning_paused
                                    ? "a replica move paused retention"
                                    : "waiting for a retention check";
    if (span.to <= log.start())
        return overdue;
    if (replica.uploads() && span.to > log.highest_remote_offset() + 1) {
        if (tiers.remote_gaps(replica.broker, {std::max(span.from, log.start()), span.to}).empty())
            return "unaware of the finished upload";
        auto const leader = view_leader(cluster, replica.partition.id());
        if (!leader)
            return "no leader to upload it";
        if (span.to > leader->log.high_watermark())
            return "above the high watermark";
        if (span.to > leader->log.last_stable_offset())
            return "a transaction is open";
        if (span.to > leader->log.segments().back().base())
            return "active segment on the leader";
        return std::string{upload_obstacle(leader->copy_status())};
    }
    if (!deletable)
        return replica.uploads() ? "within local retention" : "uploads are disabled";
    return span.to > log.high_watermark() ? "above the high watermark" : overdue;
}

void add_local_segments(ReplicaView const& replica, PartitionTiers const& tiers,
                        Situation const& cluster, ResultTable& table)
{
    struct Group {
        OffsetSpan span;
        std::string reason;
        SegmentTotals totals{};
    };
    std::vector<Group> groups;
    auto const& segments = replica.log.segments();
    TopicConfig const& topic = replica.topic;
    std::int64_t const max_bytes =
        replica.uploads() ? topic.local_retention_size() : topic.retention_bytes;
    sim::Duration const max_age = replica.uploads() ? topic.local_retention() : topic.retention;
    auto rest = static_cast<std::int64_t>(replica.log.size_bytes());
    bool deletable = true;
    for (LogSegment const& segment : segments) {
        if (segment.empty())
            continue;
        rest -= static_cast<std::int64_t>(segment.size_bytes());
        deletable &= (max_bytes >= 0 && rest >= max_bytes) ||
                     replica.wall - segment.largest_timestamp() > max_age;
        OffsetSpan const span{segment.base(), segment.end()};
        std::string const reason =
            &segment == &segments.back()
                ? "active segment"
                : reason_for_keeping(replica, span, deletable, tiers, cluster);
        if (groups.empty() || groups.back().reason != reason)
            groups.push_back({span, reason});
        groups.back().span.to = span.to;
        groups.back().totals.add(segment.size_bytes());
    }
    for (Group const& group : groups)
        table.rows.push_back({cluster.names.partition(replica.partition.id()),
                              std::int64_t{replica.broker.value}, group.span.from.value,
                              group.span.to.value - 1, group.totals.segments,
                              ResultBytes{group.totals.bytes}, group.reason});
}

// During an outage, uploaded segments are still deleted. A replica therefore stays at its steady
// size until the segments that wait for their upload exceed that size.
class DiskForecast {
public:
    static constexpr std::int64_t max_seconds = std::int64_t{365} * 24 * 3600;

    void add(ReplicaView const& replica, std::int64_t rate)
    {
        auto const size = static_cast<std::int64_t>(replica.log.size_bytes());
        if (!replica.uploads() || rate == 0)
            return replicas_.push_back({size, 0, 0});
        auto const written_in = [rate](sim::Duration time) {
            return rate * std::min(time.ms() / 1000, max_seconds);
        };
        TopicConfig const& topic = replica.topic;
        std::int64_t retained =
            std::min(written_in(topic.local_retention()), written_in(topic.retention));
        if (topic.local_retention_size() >= 0)
            retained = std::min(retained, topic.local_retention_size());
        std::int64_t const segment =
            std::min<std::int64_t>(topic.segment_bytes, written_in(topic.segment));
        std::int64_t const round = written_in(replica.config.remote_log_manager_task_interval);
        std::int64_t delayed = retained;  // KIP-1241
        if (topic.remote_copy_lag_ms >= 0)
            delayed =
                std::min(delayed, rate * std::min(topic.remote_copy_lag_ms / 1000, max_seconds));
        if (topic.remote_copy_lag_bytes >= 0)
            delayed = std::min(delayed, topic.remote_copy_lag_bytes);
        // Space is freed only after the leader's round, the follower's round, a retention check and
        // the deletion delay. The log keeps growing for that long after an outage.
        std::int64_t const deletion = written_in(replica.config.log_retention_check_interval) +
                                      written_in(topic.file_delete_delay);
        replicas_.push_back({std::max(retained, delayed + 2 * round) + segment + deletion,
                             segment + delayed + 3 * round + deletion, rate});
        total_rate += rate;
    }

    std::int64_t size_after(std::int64_t seconds) const
    {
        std::int64_t size = 0;
        for (Growth const& replica : replicas_)
            size += std::max(replica.steady, replica.backlog + replica.rate * seconds);
        return size;
    }

    sim::Duration time_to_fill(std::int64_t capacity) const
    {
        std::int64_t fits = 0;
        for (std::int64_t full = max_seconds + 1; full - fits > 1;) {
            std::int64_t const middle = (fits + full) / 2;
            (size_after(middle) <= capacity ? fits : full) = middle;
        }
        return sim::Duration{1'000'000'000} * fits;
    }

    sim::Disk::DeviceState device;
    std::int64_t total_rate{0};

private:
    struct Growth {
        std::int64_t steady;
        std::int64_t backlog;  // Written before and after the outage.
        std::int64_t rate;
    };
    std::vector<Growth> replicas_;
};

}  // namespace

ResultTable local_segment_table(MonitoredPartitions const& partitions, Situation const& cluster)
{
    ResultTable table{"localSegments",
                      "Local segments at " + check::to_ms(cluster.now() - sim::Instant{}),
                      {{"partition", "partition"},
                       {"broker", "broker"},
                       {"firstOffset", "first"},
                       {"lastOffset", "last"},
                       {"segments", ""},
                       {"bytes", "size"},
                       {"reason", "reason"}}};
    for (auto const& [id, partition] : partitions)
        for (auto const& [broker, known] : partition.tiers.replicas)
            if (auto const replica = view_replica(cluster, broker, id);
                replica && partition.tiers.ever_tiered)
                add_local_segments(*replica, partition.tiers, cluster, table);
    return table;
}

ResultTable outage_tolerance_table(MonitoredPartitions const& partitions, Situation const& cluster)
{
    std::map<std::pair<BrokerId, std::string>, DiskForecast> disks;
    for (auto const& [id, partition] : partitions)
        for (auto const& [broker, known] : partition.tiers.replicas)
            if (auto const replica = view_replica(cluster, broker, id)) {
                std::string const& path = replica->log.path();
                auto const host = cluster.engine.host_of(*cluster.roster.broker_node(broker));
                auto const device = cluster.engine.disk(host).device_state(path);
                DiskForecast& disk =
                    disks[{broker, device.mounted ? path.substr(0, path.rfind('/')) : "main"}];
                disk.device = device;
                disk.add(*replica, partition.statistics.bytes_per_second());
            }
    ResultTable table{"disks",
                      "Disks (steady size and outage are estimated from the write rate)",
                      {{"broker", "broker"},
                       {"disk", "disk"},
                       {"capacityBytes", "capacity"},
                       {"peakBytes", "peak"},
                       {"writtenBytesPerSecond", "writes/s"},
                       {"steadyBytes", "steady size"},
                       {"toleratedOutageNs", "tolerated outage"}}};
    for (auto const& [key, disk] : disks) {
        if (disk.total_rate == 0)
            continue;
        bool const limited = disk.device.capacity < std::uint64_t{INT64_MAX};
        auto const capacity = static_cast<std::int64_t>(disk.device.capacity);
        table.rows.push_back({std::int64_t{key.first.value}, key.second,
                              limited ? ResultCell{ResultBytes{capacity}} : ResultCell{},
                              ResultBytes{static_cast<std::int64_t>(disk.device.peak)},
                              ResultBytes{disk.total_rate}, ResultBytes{disk.size_after(0)},
                              limited ? ResultCell{disk.time_to_fill(capacity)} : ResultCell{}});
    }
    return table;
}

}  // namespace odradek::kafka::tiered
