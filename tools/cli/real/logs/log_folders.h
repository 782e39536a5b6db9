// Finds a real server's log.dirs, partition folders, checkpoints and meta.properties. Source:
// LogManager, MetaProperties, OffsetCheckpointFile.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace odradek::cli {

inline constexpr char const* metadata_log_folder = "__cluster_metadata-0";

// At or below that folder, by their meta.properties; in order of their names.
std::vector<std::string> log_dirs_below(std::string const& folder);
// node.id of the server whose folder it is; nothing: it is not formatted yet.
std::optional<std::int32_t> node_id_of(std::string const& folder);
std::string cluster_id_of(std::string const& folder);  // Empty: it is not formatted yet.
// "orders-0" of a server; nothing: it has none.
std::optional<std::string> find_partition_folder(std::string const& folder,
                                                 std::string const& partition);
// Topic and partition of "orders-0"; nothing: it is no such folder, or a deleted one.
struct PartitionName {
    std::string topic;
    std::int32_t partition{0};
};
std::optional<PartitionName> partition_name(std::string const& folder);

// "orders 0 41" of the lines of a checkpoint (recovery points, high watermarks); of a leader epoch
// checkpoint "3 41": by the words before the last.
std::map<std::string, std::int64_t> read_checkpoint(std::string const& path);

struct SnapshotFile {
    std::string path;
    std::int64_t end{0};  // Of what it stands for, exclusive.
    std::int32_t epoch{0};
};
std::optional<SnapshotFile> newest_snapshot(std::string const& metadata_log);

}  // namespace odradek::cli
