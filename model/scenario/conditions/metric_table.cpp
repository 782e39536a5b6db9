#include "model/scenario/conditions/metric_table.h"

#include <algorithm>
#include <array>

#include "sim/ensure.h"

namespace odradek::kafka {

namespace metric_notation {

namespace {

using enum MetricKind;
using enum MetricRange;

template <class... Name>
constexpr auto labels(Name... names)
{
    return std::array<std::string_view, sizeof...(Name)>{names...};
}

constexpr auto no_labels = labels();
constexpr auto partition_labels = labels("topic", "partition");
constexpr auto replica_labels = labels("topic", "partition", "broker");
constexpr auto directory_labels = labels("topic", "partition", "broker", "directory");
constexpr auto disk_labels = labels("broker", "directory");
constexpr auto client_labels = labels("workload", "client");
constexpr auto group_labels = labels("group");
constexpr auto consumer_labels = labels("topic", "partition", "group", "workload", "client");
// For these two, `workload` selects the workload's whole group.
constexpr auto share_labels = labels("topic", "partition", "group", "workload");
constexpr auto dead_letter_labels = labels("group", "workload");

constexpr unsigned metadata = MetricRow::of_metadata;
constexpr unsigned leadership = MetricRow::of_leadership;
constexpr unsigned each_partition = MetricRow::of_each_partition;
constexpr unsigned bounds_only = MetricRow::for_bounds;

constexpr auto rows = std::to_array<MetricRow>({
    {"partition.isr", "the number of in-sync replicas", gauge, brokers, partition_labels,
     Need::nothing, metadata | leadership | each_partition},
    {"partition.leader", "the broker id of the leader, or -1 if there is no leader", gauge,
     broker_id, partition_labels, Need::nothing, metadata | leadership | each_partition},
    {"partition.high-watermark", "the high watermark", position, count, partition_labels,
     Need::nothing, each_partition},
    {"partition.log-end", "the leader's log end offset", position, count, partition_labels,
     Need::nothing, each_partition},
    {"partition.leaderless.time", "how long a partition had no leader", outage, duration,
     partition_labels, Need::nothing, leadership},
    {"partition.under-min-isr.time",
     "how long a partition's ISR was smaller than min.insync.replicas", outage, duration,
     partition_labels, Need::nothing, leadership},
    {"partition.unwritable.time", "how long a partition was unavailable for writes with acks=all",
     outage, duration, partition_labels, Need::nothing, leadership},
    {"partition.single-failure.time",
     "how long a partition was unwritable because it cannot tolerate one missing replica", outage,
     duration, partition_labels, Need::nothing, leadership},
    {"brokers.alive", "the number of registered, unfenced brokers", gauge, brokers, no_labels,
     Need::nothing, metadata},
    {"quorum.voters", "the number of voters in the metadata quorum", gauge, voters, no_labels,
     Need::kraft},
    {"directory.replicas", "the number of replicas in log directories", gauge, count,
     directory_labels},
    {"directory.log.bytes", "the size of the logs in log directories, including future logs", gauge,
     count, directory_labels},
    {"directory.disk.bytes", "the space used on a log directory's disk, or on the fullest", gauge,
     count, disk_labels},
    {"directory.moves", "the number of completed replica moves into log directories", counter,
     count, directory_labels, Need::log_directories},
    {"directory.move.time", "the duration of the longest move into a log directory", position,
     duration, directory_labels, Need::log_directories},
    {"produce.ack.latency", "the time from send() to the acknowledgement", latency, duration,
     client_labels, Need::producer},
    {"produce.records.acked", "the number of acknowledged records", counter, count, client_labels,
     Need::producer},
    {"produce.records.failed", "the number of records whose send definitely failed", counter, count,
     client_labels, Need::producer},
    {"produce.records.unknown", "the number of records whose send had an unknown outcome", counter,
     count, client_labels, Need::producer},
    {"consume.latency", "the time from a record's timestamp to the poll() that returned it",
     latency, duration, client_labels, Need::simulated_consumer, bounds_only},
    {"consumer.lag", "the records that poll() has not returned yet", gauge, count, consumer_labels,
     Need::consumer},
    {"consumer.backlog", "the records that are not processed yet, including polled ones", gauge,
     count, consumer_labels, Need::simulated_consumer},
    {"group.rebalances", "the number of completed rebalances of a group", total, count,
     group_labels, Need::group_membership},
    {"group.rebalance.time",
     "the duration of a group's longest rebalance, including one in progress", total, duration,
     group_labels, Need::group_membership},
    {"group.partitions.moved", "the number of times a partition moved between group members", total,
     count, group_labels, Need::simulated_group},
    {"group.idle.time",
     "how long a group's partitions had no owner between their first assignment and its `stop`, "
     "summed over all partitions; a stalled consumer is an owner until it revokes them, ends or "
     "has a fatal error",
     total, duration, group_labels, Need::simulated_group},
    {"group.records.repeated", "the number of records that a group reprocessed", total, count,
     group_labels, Need::simulated_group},
    {"tiered.log-start", "the log start offset of a tiered partition", position, count,
     replica_labels, Need::tiered_storage},
    {"tiered.local-start", "the first offset that a replica serves from its own disk", position,
     count, replica_labels, Need::tiered_storage},
    {"tiered.highest-remote-offset", "the last offset that a replica counts as uploaded", position,
     offset, replica_labels, Need::tiered_storage},
    {"tiered.max-timestamp-offset", "the result of ListOffsets for the largest timestamp", position,
     offset, replica_labels, Need::tiered_storage},
    {"tiered.local.bytes", "the size of the local segments of tiered partitions", gauge, count,
     replica_labels, Need::tiered_storage},
    {"tiered.local.segments", "the number of local segments of tiered partitions", gauge, count,
     replica_labels, Need::tiered_storage},
    {"tiered.remote.bytes", "the size of the segments in the remote store", gauge, count,
     partition_labels, Need::tiered_storage},
    {"tiered.remote.segments", "the number of segments in the remote store", gauge, count,
     partition_labels, Need::tiered_storage},
    {"tiered.copy-lag.bytes", "the size of the closed segments that are not uploaded yet", gauge,
     count, replica_labels, Need::tiered_storage},
    {"tiered.copy-lag.segments", "the number of closed segments that are not uploaded yet", gauge,
     count, replica_labels, Need::tiered_storage},
    {"tiered.uploads", "the number of segments that were uploaded", counter, count, replica_labels,
     Need::tiered_storage},
    {"tiered.uploads.failed", "the number of uploads that failed", counter, count, replica_labels,
     Need::tiered_storage},
    {"tiered.reads", "the number of successful remote reads", counter, count, replica_labels,
     Need::tiered_storage},
    {"tiered.reads.bytes", "the number of bytes that remote reads returned", counter, count,
     replica_labels, Need::tiered_storage},
    {"tiered.reads.failed", "the number of remote reads that failed or timed out", counter, count,
     replica_labels, Need::tiered_storage},
    {"tiered.rebuild.records",
     "the number of records that rebuilt replicas fetched before they joined the ISR", position,
     count, replica_labels, Need::tiered_storage},
    {"tiered.rebuild.time", "the longest time that a rebuilt replica took to join the ISR",
     position, duration, replica_labels, Need::tiered_storage},
    {"share.deliveries", "the number of records that share consumers received, with repeats",
     counter, count, consumer_labels, Need::share_group},
    {"share.redeliveries", "the number of times that a share group received a record again",
     counter, count, share_labels, Need::share_group},
    {"share.delivery-count", "the highest delivery count that a share consumer saw", position,
     count, consumer_labels, Need::share_group},
    {"share.records.accepted", "the number of records that a share group accepted", counter, count,
     share_labels, Need::share_group},
    {"share.records.rejected", "the number of records that a share group rejected", counter, count,
     share_labels, Need::share_group},
    {"share.records.exhausted", "the number of records archived at the delivery limit", counter,
     count, share_labels, Need::share_group},
    {"share.acknowledgements.failed", "the number of record acknowledgements that failed", counter,
     count, consumer_labels, Need::share_group},
    {"share.dead-letters", "the number of records in a share group's dead-letter topic", counter,
     count, dead_letter_labels, Need::share_group},
    {"share.lag", "the lag of a share group, as kafka-share-groups reports it", gauge, count,
     share_labels, Need::share_group},
    {"share.start-offset", "the stored start offset of a share partition", gauge, offset,
     share_labels, Need::share_group},
    {"share.commit.time", "the longest time from an acknowledgement to its outcome", position,
     duration, consumer_labels, Need::share_group},
    {"share.pause.time", "the longest time between two deliveries of a share partition", position,
     duration, share_labels, Need::share_group},
    {"share.window.full.time", "how long a share partition's full window blocked fetches", counter,
     duration, share_labels, Need::share_group},
    {"client.throttle.time", "the total time that brokers throttled clients for exceeding a quota",
     counter, duration, client_labels, Need::client},
    {"transaction.open.time", "the time from the start of a transaction to its last marker",
     latency, duration, client_labels, Need::transactions},
});

}  // namespace

}  // namespace metric_notation

bool MetricRow::has_label(std::string_view label) const
{
    return std::ranges::contains(labels, label);
}

std::span<MetricRow const> metric_rows() { return metric_notation::rows; }

MetricRow const* find_metric(std::string_view name)
{
    auto const found = std::ranges::find(metric_rows(), name, &MetricRow::name);
    return found == metric_rows().end() ? nullptr : &*found;
}

MetricRow const& metric_row(std::string_view name)
{
    MetricRow const* const row = find_metric(name);
    ENSURE(row != nullptr, "a condition or a bound names a known metric");
    return *row;
}

std::vector<Word> const& known_metrics()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all;
        for (MetricRow const& row : metric_rows())
            all.push_back({row.name, row.doc});
        return all;
    }();
    return words;
}

std::vector<Word> const& known_metric_labels()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all;
        for (MetricRow const& row : metric_rows())
            for (std::string_view const label : row.labels)
                if (find_word(all, label) == nullptr)
                    all.push_back({label, ""});
        return all;
    }();
    return words;
}

}  // namespace odradek::kafka
