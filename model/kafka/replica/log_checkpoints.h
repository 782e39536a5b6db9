// The small files of a broker that say how far its logs are: high watermarks, recovery points, log
// starts, and what was cleaned; one of each in a log directory. Source: LogManager
// (checkpointLogRecoveryOffsets, checkpointLogStartOffsets), ReplicaManager
// (checkpointHighWatermarks), LogCleanerManager.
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

    // Some high watermark may have moved, or a replica came or went.
    void watermarks_moved() { watermarks_moved_ = true; }

    // Reads the files that an earlier process wrote, so that a write can remove their last entry.
    void read_inherited(Env const& env, LogDirs const& dirs, std::uint32_t directory);

    // Unlike Kafka: a file that would say the same again is not written.
    void write_high_watermarks(LogDirs const& dirs, PartitionTable const& partitions,
                               ProtocolSwitches const& switches, Out& out);
    void write_recovery_points(LogDirs const& dirs, PartitionTable const& partitions, Out& out);
    void write_log_starts(LogDirs const& dirs, PartitionTable const& partitions, Out& out);
    void write_cleaned(LogDirs const& dirs, PartitionTable const& partitions, Out& out);

private:
    // One kind of file: as it was last written, by directory.
    struct Written {
        sim::FileId LogDirectory::*file;
        std::vector<sim::Ref<OffsetCheckpoint>> contents;  // Null: not yet.
    };
    // Nothing: the file says nothing of that replica.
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
