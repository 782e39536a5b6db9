#include "model/cluster/tiered/tier_results.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/check/tiered/tier_checker.h"
#include "model/cluster/process.h"
#include "model/kafka/tiered/remote_store.h"

namespace odradek::kafka::tiered {

namespace {

ResultTable tier_offset_table(MonitoredPartitions const& partitions, Situation const& cluster)
{
    ResultTable table{"partitions",
                      "Partitions at the end of the run",
                      {{"partition", "partition"},
                       {"logStartOffset", "log start"},
                       {"localStartOffset", "local start"},
                       {"highestRemoteOffset", "uploaded to"},
                       {"logEndOffset", "log end"},
                       {"localBytes", "local"},
                       {"copyLagBytes", ""},
                       {"remoteSegments", ""},
                       {"remoteBytes", "remote"},
                       {"peakCopyLagBytes", "peak copy lag"},
                       {"catchUpNs", "catch-up"}}};
    for (auto const& [id, partition] : partitions) {
        if (!partition.tiers.ever_tiered)
            continue;
        std::vector<ResultCell> row{cluster.names.partition(id), {}, {}, {}, {}, {}, {}};
        std::int64_t lag = 0;
        if (auto const leader = view_leader(cluster, id)) {
            Log const& log = leader->log;
            lag = leader->uploads() ? leader->copy_lag().bytes : 0;
            row = {row.front(),
                   log.start().value,
                   log.local_start().value,
                   log.highest_remote_offset().value,
                   log.end().value,
                   ResultBytes{static_cast<std::int64_t>(log.size_bytes())},
                   ResultBytes{lag}};
        }
        SegmentTotals const remote = partition.remote_totals();
        auto const& catch_up = partition.statistics.catch_up;
        row.insert(row.end(), {remote.segments, ResultBytes{remote.bytes},
                               ResultBytes{std::max(lag, partition.statistics.peak_copy_lag)},
                               catch_up ? ResultCell{*catch_up} : ResultCell{}});
        table.rows.push_back(std::move(row));
    }
    return table;
}

ResultTable rebuild_table(MonitoredPartitions const& partitions, Situation const& cluster)
{
    ResultTable table{"rebuilds",
                      "Replicas rebuilt from remote storage",
                      {{"partition", "partition"},
                       {"broker", "broker"},
                       {"startNs", "start"},
                       {"inSyncAfterNs", "in sync after"},
                       {"copiedRecords", "records copied"},
                       {"copiedBytes", "size"},
                       {"remoteOffsets", "left remote"},
                       {"failedAttempts", "failures"}}};
    for (auto const& [id, partition] : partitions)
        for (ReplicaCatchUp const& rebuild : partition.statistics.rebuilds())
            table.rows.push_back(
                {cluster.names.partition(id), std::int64_t{rebuild.broker.value},
                 rebuild.began - sim::Instant{},
                 rebuild.joined ? ResultCell{*rebuild.joined - rebuild.began} : ResultCell{},
                 rebuild.records, ResultBytes{rebuild.bytes}, rebuild.skipped, rebuild.failures});
    return table;
}

ResultTable remote_read_table(MonitoredPartitions const& partitions, Situation const& cluster)
{
    ResultTable table{"reads",
                      "Remote reads",
                      {{"partition", "partition"},
                       {"broker", "broker"},
                       {"served", "served"},
                       {"bytes", "size"},
                       {"slowestNs", "slowest"},
                       {"timedOut", "timed out"},
                       {"throttled", "throttled"},
                       {"failed", "failed"}}};
    for (auto const& [id, partition] : partitions)
        for (auto const& [broker, counts] : partition.statistics.traffic)
            if (counts.reads + counts.timed_out + counts.throttled + counts.read_errors > 0)
                table.rows.push_back({cluster.names.partition(id), std::int64_t{broker.value},
                                      counts.reads, ResultBytes{counts.read_bytes},
                                      counts.slowest_read, counts.timed_out, counts.throttled,
                                      counts.read_errors});
    return table;
}

ResultTable unneeded_segment_table(MonitoredPartitions const& partitions, Situation const& cluster)
{
    ResultTable table{"unneededSegments",
                      "Remote segments that are no longer needed",
                      {{"partition", "partition"},
                       {"segments", "segments"},
                       {"bytes", "size"},
                       {"reason", "reason"}}};
    for (auto const& [id, partition] : partitions) {
        PartitionTiers const& tiers = partition.tiers;
        auto const leader = view_leader(cluster, id);
        std::map<std::string, SegmentTotals> by_reason;
        for (auto const& [key, segment] : tiers.segments()) {
            if (!segment.stored)
                continue;
            RemoteSegment const& metadata = *segment.metadata;
            if (char const* const reason =
                    garbage_reason(segment, tiers, leader ? &*leader : nullptr, {}))
                by_reason[reason].add(metadata.bytes);
            else if (!segment.readable())
                by_reason["upload unfinished"].add(metadata.bytes);
            else if (segment.shared_end(tiers.newest, metadata.from) == metadata.from)
                by_reason["discarded by an election"].add(metadata.bytes);
        }
        for (auto const& [reason, totals] : by_reason)
            table.rows.push_back(
                {cluster.names.partition(id), totals.segments, ResultBytes{totals.bytes}, reason});
    }
    return table;
}

ResultTable metadata_load_table(Situation const& cluster)
{
    ResultTable table{"metadata",
                      "Remote log metadata since each broker's last start",
                      {{"broker", "broker"},
                       {"recordsReplayed", "records replayed"},
                       {"longestLoadNs", "longest load"}}};
    for (NodeId const node : cluster.roster.brokers()) {
        Broker const& broker = *cluster.engine.process(node).as<Broker>();
        auto const* const manager =
            static_cast<RemoteLogManager const*>(broker.service(Owner::tiered));
        if (manager != nullptr && manager->metadata().records_replayed() > 0)
            table.rows.push_back({std::int64_t{broker.id().value},
                                  static_cast<std::int64_t>(manager->metadata().records_replayed()),
                                  manager->metadata().longest_load()});
    }
    return table;
}

ResultTable store_request_table(Situation const& cluster)
{
    auto const& counts =
        cluster.engine.process(*cluster.roster.remote_store()).as<RemoteStore>()->counters();
    auto const number = [](auto count) { return static_cast<std::int64_t>(count); };
    return {"store",
            "Requests to the remote store",
            {{"uploads", "uploads"},
             {"uploadedBytes", "uploaded"},
             {"downloads", "downloads"},
             {"downloadedBytes", "downloaded"},
             {"deletions", "deletions"},
             {"failures", "failures"}},
            {{number(counts.uploads), ResultBytes{number(counts.bytes_uploaded)},
              number(counts.reads), ResultBytes{number(counts.bytes_read)},
              number(counts.deletions), number(counts.failures)}}};
}

std::string reason_for_no_upload(std::optional<ReplicaView> const& leader)
{
    if (!leader)
        return "it has no leader";
    if (!leader->uploads())
        return "uploads are disabled";
    if (leader->log.segments().size() == 1)
        return "no segment was closed; lower segment.bytes or segment.ms, or write more records";
    if (leader->log.segments()[1].base() > leader->log.last_stable_offset())
        return "its first segment ends above the last stable offset";
    return std::string{upload_obstacle(leader->copy_status())};
}

void add_tier_notices(MonitoredPartitions const& partitions, Situation const& cluster,
                      Findings& notices)
{
    std::map<TopicId, RemoteTraffic> topics;
    for (auto const& [id, partition] : partitions) {
        if (!partition.tiers.ever_tiered)
            continue;
        RemoteTraffic& total = topics[id.topic];
        for (auto const& [broker, counts] : partition.statistics.traffic) {
            total.uploads += counts.uploads;
            total.reads += counts.reads;
            total.timed_out += counts.timed_out;
        }
    }
    if (topics.empty())
        notices.push_back(Finding::note(
            "nothing-uploaded", "",
            "tiered storage is enabled on the brokers, but no topic has remote.storage.enable"));
    for (auto const& [id, total] : topics) {
        std::string const name = cluster.names.topic(id);
        if (total.uploads == 0)
            notices.push_back(Finding::note(
                "nothing-uploaded", name,
                fmt::format("topic {} uploaded no segment to remote storage: {}", name,
                            reason_for_no_upload(view_leader(cluster, {id, 0})))));
        if (total.timed_out > total.reads)
            notices.push_back(
                Finding::note("remote-reads-timed-out", name,
                              fmt::format("{} of {} remote reads of topic {} took longer than "
                                          "remote.fetch.max.wait.ms and returned no records",
                                          total.timed_out, total.timed_out + total.reads, name)));
    }
}

// The liveness invariants cannot tell slow work from stuck work until the cluster is at rest.
void add_pending_work_notice(MonitoredPartitions const& partitions, Situation const& cluster,
                             std::vector<check::Violation> const& violations, RunResult& result)
{
    std::set<TopicPartition> reported;
    for (check::Violation const& violation : violations)
        if (violation.name == "tiering-progress" || violation.name == "remote-garbage")
            reported.insert(violation.partition);
    for (auto const& [id, partition] : partitions)
        if (std::string const work = pending_work(partition, view_leader(cluster, id));
            !work.empty() && !reported.contains(id))
            return result.findings.push_back(Finding::note(
                "tiering-unfinished", cluster.names.topic(id.topic),
                fmt::format(
                    "{} still had {} when the run ended; tiering-progress and remote-garbage need "
                    "a cluster at rest, so raise run.settle to check that this work finishes",
                    cluster.names.partition(id), work)));
}

// The durations in one column of a table.
std::set<sim::Duration> durations_in(ResultTable const& table, std::string_view key)
{
    std::set<sim::Duration> values;
    for (auto const& row : table.rows)
        for (std::size_t i = 0; i < row.size(); ++i)
            if (auto const* value = std::get_if<sim::Duration>(&row[i]);
                value != nullptr && table.columns[i].key == key)
                values.insert(*value);
    return values;
}

std::string rounded_time(sim::Duration time)
{
    std::int64_t const seconds = time.ms() / 1000;
    if (seconds >= 3600)
        return fmt::format("{} h {} min", seconds / 3600, seconds / 60 % 60);
    if (seconds >= 60)
        return fmt::format("{} min {} s", seconds / 60, seconds % 60);
    return seconds > 0 ? fmt::format("{}.{} s", seconds, time.ms() / 100 % 10) : check::to_ms(time);
}

// The disk table omits offline replicas, so it can lack the disk that filled up first.
std::string outage_summary(sim::Duration tolerated, MonitoredPartitions const& partitions,
                           Situation const& cluster)
{
    if (tolerated == sim::Duration{})
        return "At this write rate, a disk can fill even without a store outage.";
    for (auto const& [id, partition] : partitions) {
        PartitionRegistration const* const state = cluster.image().partition(id);
        if (state == nullptr || !partition.tiers.ever_tiered)
            continue;
        for (BrokerId const broker : state->replicas)
            if (!view_replica(cluster, broker, id))
                return fmt::format("No outage estimate: {} is offline on broker-{}.",
                                   cluster.names.partition(id), broker.value);
    }
    return fmt::format("The disks can absorb a store outage of about {}.", rounded_time(tolerated));
}

void summarize_tiers(MonitoredPartitions const& partitions, Situation const& cluster,
                     ResultSection& section)
{
    SegmentTotals remote;
    for (auto const& [id, partition] : partitions) {
        SegmentTotals const totals = partition.remote_totals();
        remote = {remote.segments + totals.segments, remote.bytes + totals.bytes};
    }
    section.summary = {fmt::format("The remote store has {} segment{} ({} MiB).", remote.segments,
                                   remote.segments == 1 ? "" : "s",
                                   (remote.bytes + (1 << 19)) >> 20)};
    for (ResultTable const& table : section.tables) {
        if (auto const times = durations_in(table, "catchUpNs"); !times.empty())
            section.summary.push_back(
                fmt::format("Once failed uploads resumed, the backlog drained in {}.",
                            rounded_time(*times.rbegin())));
        if (auto const times = durations_in(table, "toleratedOutageNs"); !times.empty())
            section.summary.push_back(outage_summary(*times.begin(), partitions, cluster));
        if (auto const times = durations_in(table, "inSyncAfterNs"); !times.empty())
            section.summary.push_back(fmt::format("The slowest completed replica rebuild took {}.",
                                                  rounded_time(*times.rbegin())));
    }
}

}  // namespace

std::string pending_work(MonitoredPartition const& partition,
                         std::optional<ReplicaView> const& leader)
{
    for (ReplicaCatchUp const& rebuild : partition.statistics.rebuilds())
        if (!rebuild.joined && !partition.tiers.deleted)
            return fmt::format("an unfinished rebuild on broker-{}", rebuild.broker.value);
    if (leader && leader->uploads() && leader->copy_lag().segments > 0 &&
        leader->copy_status() != CopyStatus::delayed)
        return fmt::format("segments to upload ({})", upload_obstacle(leader->copy_status()));
    sim::Duration const round =
        leader ? leader->config.remote_log_manager_task_interval : sim::Duration{};
    for (auto const& [key, segment] : partition.tiers.segments())
        if (segment.stored)
            if (char const* const reason =
                    garbage_reason(segment, partition.tiers, leader ? &*leader : nullptr, round))
                return fmt::format("remote segments to delete ({})", reason);
    return {};
}

void add_tier_results(MonitoredPartitions const& partitions, ResultTable local_segments,
                      Situation const& cluster, std::vector<check::Violation> const& violations,
                      RunResult& result)
{
    add_tier_notices(partitions, cluster, result.findings);
    if (result.inconclusive_because.empty())
        add_pending_work_notice(partitions, cluster, violations, result);
    result.sections.push_back(
        {"tieredStorage",
         "Tiered storage",
         {},
         {tier_offset_table(partitions, cluster), std::move(local_segments),
          outage_tolerance_table(partitions, cluster), rebuild_table(partitions, cluster),
          remote_read_table(partitions, cluster), unneeded_segment_table(partitions, cluster),
          store_request_table(cluster), metadata_load_table(cluster)}});
    summarize_tiers(partitions, cluster, result.sections.back());
}

}  // namespace odradek::kafka::tiered
