// The checkpoint files of each log directory: high watermarks, recovery points, log start offsets
// and cleaner offsets. Source: LogManager (checkpointLogRecoveryOffsets,
// checkpointLogStartOffsets), ReplicaManager (checkpointHighWatermarks), LogCleanerManager.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "model/kafka/log/log_dirs.h"
#include "model/kafka/replica/partition_table.h"

namespace odradek::kafka {

class LogCheckpoints {
public:
    explicit LogCheckpoints(std::size_t directories);

    // A high watermark may have moved, or a replica was added or removed.
    void watermarks_moved() { watermarks_moved_ = true; }

    // Reads the files that an earlier process wrote. Without this, a write with no entries would be
    // skipped as unchanged, and leave the old entries on disk.
    void read_inherited(Env const& env, LogDirs const& dirs, std::uint32_t directory);

    // Unlike Kafka: a file whose contents would not change is not written.
    void write_high_watermarks(LogDirs const& dirs, PartitionTable const& partitions,
                               ProtocolSwitches const& switches, Out& out);
    void write_recovery_points(LogDirs const& dirs, PartitionTable const& partitions, Out& out);
    void write_log_starts(LogDirs const& dirs, PartitionTable const& partitions, Out& out);
    void write_cleaned(LogDirs const& dirs, PartitionTable const& partitions, Out& out);

private:
    // The last written contents of one kind of checkpoint, by directory.
    struct Written {
        sim::FileId LogDirectory::* file;
        std::vector<sim::Ref<OffsetCheckpoint>> contents;  // Null before the first write.
    };
    // Returns nullopt to omit the replica from the file.
    using OffsetOf = std::optional<Offset> (*)(Partition const&, Log const&);
    static void write(Written& before, LogDirs const& dirs, PartitionTable const& partitions,
                      OffsetOf offset_of, Out& out);

    Written high_watermarks_;
    Written recovery_points_;
    Written log_starts_;
    Written cleaned_;
    bool watermarks_moved_{true};
};

}  // namespace odradek::kafka
