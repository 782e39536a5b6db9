#include "model/kafka/replica/log_checkpoints.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/rules/storage.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

LogCheckpoints::LogCheckpoints(std::size_t directories)
    : high_watermarks_{&LogDirectory::high_watermarks, {}},
      recovery_points_{&LogDirectory::recovery_points, {}},
      log_starts_{&LogDirectory::log_starts, {}},
      cleaned_{&LogDirectory::cleaned, {}}
{
    for (Written* const kind : {&high_watermarks_, &recovery_points_, &log_starts_, &cleaned_})
        kind->contents.resize(directories);
}

void LogCheckpoints::read_inherited(Env const& env, LogDirs const& dirs, std::uint32_t directory)
{
    for (Written* const kind : {&recovery_points_, &log_starts_, &cleaned_})
        if (!kind->contents[directory])
            kind->contents[directory] = sim::Ref<OffsetCheckpoint>(
                whole_file<OffsetCheckpoint>(env.read(dirs[directory].*kind->file)));
}

void LogCheckpoints::write(Written& before, LogDirs const& dirs, PartitionTable const& partitions,
                           OffsetOf offset_of, Out& out)
{
    // The file is usually unchanged, so log names are looked up only for a write.
    struct Line {
        TopicPartition partition;
        Offset offset;
        Log const* log;
    };
    std::vector<std::vector<Line>> by_directory(dirs.all().size());
    for (std::vector<Line>& lines : by_directory)
        lines.reserve(partitions.size() / by_directory.size());
    for (std::uint32_t slot = 0; slot < partitions.slots(); ++slot)
        if (Partition const* const partition = partitions.at(slot))
            if (std::optional<Offset> const offset = offset_of(*partition, partition->log()))
                by_directory[partition->log().files().directory].push_back(
                    {partition->id(), *offset, &partition->log()});
    for (auto const& [id, log] : partitions.future_logs())
        if (Partition const* const partition = partitions.find(id))
            if (std::optional<Offset> const offset = offset_of(*partition, log))
                by_directory[log.files().directory].push_back({id, *offset, &log});
    auto const by_partition = [](Line const& a, Line const& b) {
        return a.partition < b.partition;
    };
    auto const same = [](Line const& a, OffsetCheckpoint::Entry const& b) {
        return a.partition == b.partition && a.offset == b.offset;
    };
    for (std::uint32_t i = 0; i < by_directory.size(); ++i) {
        if (!dirs[i].online)
            continue;
        std::vector<Line>& lines = by_directory[i];
        if (!std::is_sorted(lines.begin(), lines.end(), by_partition))
            std::sort(lines.begin(), lines.end(), by_partition);
        sim::Ref<OffsetCheckpoint>& last = before.contents[i];
        if (last ? std::equal(lines.begin(), lines.end(), last->entries.begin(),
                              last->entries.end(), same)
                 : lines.empty())
            continue;
        std::vector<OffsetCheckpoint::Entry> entries;
        entries.reserve(lines.size());
        for (Line const& line : lines)
            entries.push_back({line.partition, line.offset, line.log->shared_name()});
        last = sim::share<OffsetCheckpoint>(std::move(entries));
        out.replace(dirs[i].*before.file, last);
    }
}

void LogCheckpoints::write_high_watermarks(LogDirs const& dirs, PartitionTable const& partitions,
                                           ProtocolSwitches const& switches, Out& out)
{
    if (!std::exchange(watermarks_moved_, false))
        return;
    OffsetOf const every_replica = [](Partition const&, Log const& log) {
        return std::optional(log.high_watermark());
    };
    // Before KAFKA-1647 a partition was not known before it had a leader.
    OffsetOf const replicas_with_leader = [](Partition const& partition, Log const& log) {
        return partition.was_led() ? std::optional(log.high_watermark()) : std::nullopt;
    };
    write(high_watermarks_, dirs, partitions,
          switches[rule::high_watermark_without_leader] ? every_replica : replicas_with_leader,
          out);
}

void LogCheckpoints::write_recovery_points(LogDirs const& dirs, PartitionTable const& partitions,
                                           Out& out)
{
    write(
        recovery_points_, dirs, partitions,
        [](Partition const&, Log const& log) { return std::optional(log.recovery_point()); }, out);
}

// Lists only tiered logs, and logs that start after the base offset of their first segment.
void LogCheckpoints::write_log_starts(LogDirs const& dirs, PartitionTable const& partitions,
                                      Out& out)
{
    write(
        log_starts_, dirs, partitions,
        [](Partition const& partition, Log const& log) {
            if (partition.tiered())
                return std::optional(log.start());
            return log.start() > log.segments().front().base() ? std::optional(log.start())
                                                               : std::nullopt;
        },
        out);
}

void LogCheckpoints::write_cleaned(LogDirs const& dirs, PartitionTable const& partitions, Out& out)
{
    write(
        cleaned_, dirs, partitions,
        [](Partition const&, Log const& log) { return log.cleaned_to(); }, out);
}

}  // namespace odradek::kafka
