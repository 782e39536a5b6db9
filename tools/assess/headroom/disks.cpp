#include "tools/assess/headroom/disks.h"

#include <algorithm>
#include <map>

#include "model/base/protocol/internal_topics.h"
#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/protocol/share_state.h"
#include "model/cluster/outcome/replica_size.h"
#include "sim/wide.h"

namespace odradek::cli::assess {

namespace {

// Small enough for any sum of logs, and for a percentage of it.
constexpr std::int64_t most_projected_bytes = INT64_MAX / 1000;

std::int64_t log_bytes_after(DiskUsage::Log const& log, std::int64_t seconds)
{
    sim::Wide const expired =
        sim::Wide{log.expiry_rate} *
        std::clamp<std::int64_t>(seconds - log.expiry_start_seconds, 0, log.expiry_seconds);
    return static_cast<std::int64_t>(std::min<sim::Wide>(
        log.bytes + sim::Wide{log.rate} * seconds - expired,
        std::min(log.final_bytes.value_or(most_projected_bytes), most_projected_bytes)));
}

DiskUsage empty_disk(Demand const& demand, std::int32_t broker,
                     std::vector<kafka::DiskSettings> settings)
{
    kafka::Storage const& storage = demand.file.storage;
    if (storage.brokers.contains(broker))
        settings.insert(settings.begin(), storage.brokers.at(broker));
    settings.insert(settings.begin(), storage.by_default);
    if (!demand.states_default_disk_rate)
        settings.front().bandwidth.reset();
    DiskUsage disk{broker};
    for (kafka::DiskSettings const& one : settings) {
        if (one.capacity_bytes > 0)
            disk.capacity = one.capacity_bytes;
        if (one.bandwidth)
            disk.bandwidth = std::max<std::int64_t>(one.bandwidth->bits_per_second / 8, 1);
    }
    return disk;
}

// A segment also rolls when an index is full. A batch adds at most one entry to each.
sim::Wide indexed_bytes(ReplicaUsage const& replica)
{
    constexpr std::int64_t time_index_entry_bytes = 12;  // Kafka's TimeIndex: time and offset.
    kafka::TopicConfig const& config = *replica.config;
    return sim::Wide{
               std::max<std::int64_t>(config.segment_index_bytes / time_index_entry_bytes, 1)} *
           std::max<std::int64_t>({config.index_interval_bytes, replica.batch_bytes, 1});
}

// A stored segment goes when its last record has expired, a check has noticed that, and
// file.delete.delay.ms has passed.
void schedule_expiry(DiskUsage::Log& log, sim::Duration age, kafka::TopicConfig const& config,
                     kafka::BrokerConfig const& broker)
{
    if (!config.cleanup_policy.deletes || config.retention == sim::Duration::forever())
        return;
    log.expiry_seconds = std::max<std::int64_t>(age.ms() / 1000, 1);
    std::int64_t const stored_rate = std::max<std::int64_t>(log.bytes / log.expiry_seconds, 1);
    log.expiry_rate = std::min(stored_rate, log.rate);
    log.expiry_start_seconds =
        std::max<std::int64_t>(config.retention.ms() - age.ms(), 0) / 1000 +
        std::min<std::int64_t>(config.segment_bytes / stored_rate, config.segment.ms() / 1000) +
        (broker.log_retention_check_interval.ms() + config.file_delete_delay.ms()) / 1000;
}

// The share coordinator prunes its log up to the oldest snapshot that it needs. A periodic job
// renews the snapshots that are older than its interval.
std::int64_t unpruned_seconds(kafka::BrokerConfig const& broker)
{
    return (broker.share_coordinator_state_topic_prune_interval.ms() +
            2 * broker.share_coordinator_cold_partition_snapshot_interval.ms()) /
           1000;
}

void add_replica(DiskUsage& disk, ReplicaUsage const& replica, kafka::Scenario const& file,
                 kafka::BrokerConfig const& broker)
{
    DiskUsage::Log& log =
        disk.logs.emplace_back(DiskUsage::Log{replica.topic, 0, replica.write_rate});
    kafka::TopicConfig const& config = *replica.config;
    std::int64_t before_expiry = 0;  // The size when the oldest stored record expires.
    sim::Wide per_segment = sim::Wide{log.rate} * config.segment.ms() / 1000;
    if (auto const topic = std::ranges::find(file.topics, replica.topic, &kafka::Topic::name);
        topic != file.topics.end() && topic->stored && replica.partition < topic->partitions) {
        log.bytes = topic->stored->size_of(replica.partition);
        per_segment = std::max(
            per_segment,
            std::min<sim::Wide>(log.bytes,
                                sim::Wide{log.bytes} * config.segment.ms() /
                                    std::max<std::int64_t>(topic->stored->age.value().ms(), 1)));
        std::int64_t const left_ms = config.retention.ms() - topic->stored->age.value().ms();
        before_expiry = log_bytes_after(log, std::max<std::int64_t>(left_ms / 1000, 0));
        if (config.retention_bytes >= 0)
            before_expiry = std::min(before_expiry, config.retention_bytes);
        schedule_expiry(log, topic->stored->age.value(), config, broker);
    }
    log.segment_bytes = static_cast<std::int64_t>(
        std::min<sim::Wide>({per_segment, config.segment_bytes, indexed_bytes(replica)}));
    disk.active_segment_bytes += log.segment_bytes;
    log.segment_bytes = std::max(log.segment_bytes, replica.batch_bytes);
    kafka::SpaceEstimate const steady = kafka::steady_replica_size(log.rate, config, broker);
    // The runs upload far more segments than the real cluster, and each adds metadata.
    if (config.remote_storage_enable || replica.topic == kafka::remote_log_metadata_topic_name) {
        disk.has_tiered_log = true;
        log.final_bytes = log.bytes;
    } else if (replica.topic == kafka::share_state_topic_name) {
        log.final_bytes = steady.bytes + log.rate * unpruned_seconds(broker);
    } else if (!steady.limit.empty() ||
               (config.cleanup_policy.compacts && broker.log_cleaner_enable)) {
        // Stored data that the measured rate does not explain may come from peaks, so it stays.
        log.final_bytes = std::max({log.bytes, before_expiry, steady.bytes});
    }
    disk.has_compacted_log |= config.cleanup_policy.compacts && steady.limit.empty() &&
                              log.rate != 0 && !kafka::is_internal_topic_name(replica.topic);
}

}  // namespace

std::int64_t DiskUsage::write_rate() const
{
    std::int64_t rate = 0;
    for (Log const& log : logs)
        rate += log.rate;
    return rate;
}

std::int64_t DiskUsage::bytes_after(std::int64_t seconds) const
{
    std::int64_t bytes = 0;
    for (Log const& log : logs)
        bytes = std::min(bytes + log_bytes_after(log, seconds), most_projected_bytes);
    return bytes;
}

std::int64_t DiskUsage::segments_after(std::int64_t seconds) const
{
    std::int64_t segments = 0;
    for (Log const& log : logs)
        segments = std::min(
            segments + 1 +
                (log.segment_bytes == 0 ? 0 : log_bytes_after(log, seconds) / log.segment_bytes),
            most_projected_bytes);
    return segments;
}

std::optional<std::int64_t> DiskUsage::seconds_until_full() const
{
    if (!capacity || final_bytes() < *capacity)
        return std::nullopt;
    std::int64_t low = 0;
    for (std::int64_t high = horizon_seconds; low < high;)
        if (std::int64_t const middle = (low + high) / 2; bytes_after(middle) < *capacity)
            low = middle + 1;
        else
            high = middle;
    return low;
}

std::string DiskUsage::largest_topic() const
{
    std::int64_t const seconds = seconds_until_full().value_or(0);
    std::map<std::string, sim::Wide> sizes;
    for (Log const& log : logs)
        sizes[log.topic] += log_bytes_after(log, seconds);
    auto const largest =
        std::ranges::max_element(sizes, {}, [](auto const& entry) { return entry.second; });
    return largest == sizes.end() ? "" : largest->first;
}

std::vector<DiskUsage> disks_of(Demand& demand)
{
    kafka::Scenario const& file = demand.file;
    constexpr std::int32_t main_disk = -1;
    std::vector<DiskUsage> all;
    for (auto const& [id, broker] : demand.now().brokers) {
        kafka::BrokerConfig const config = demand.broker_config(id);
        std::map<std::int32_t, DiskUsage> disks;
        for (ReplicaUsage const& replica : broker.replicas) {
            std::vector<kafka::DiskSettings> const own =
                file.storage.of_directory(id, replica.directory);
            std::int32_t const key = own.empty() ? main_disk : replica.directory;
            if (!disks.contains(key))
                disks.emplace(key, empty_disk(demand, id, own));
            add_replica(disks.at(key), replica, file, config);
        }
        for (auto& [directory, disk] : disks)
            all.push_back(std::move(disk));
    }
    return all;
}

}  // namespace odradek::cli::assess
