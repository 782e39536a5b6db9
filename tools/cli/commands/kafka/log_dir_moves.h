// The `log_dirs` of kafka-reassign-partitions: moves between the log directories of a broker
// (KIP-113).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "tools/cli/commands/kafka/reassignment_json.h"

namespace odradek::cli {

// Directories have their form in BrokerConfig::log_dirs.
struct LogDirMove {
    std::string topic;
    std::int32_t partition{0};
    kafka::BrokerId broker;
    std::string target;
    std::optional<std::string> current{};  // Absent if no live directory has the replica.
    std::optional<std::string> future{};

    std::string status() const;  // The line of --verify.
};

std::vector<LogDirMove> log_dir_moves(kafka::Cluster const& cluster,
                                      std::vector<ReassignedPartition> const& targets);

// Throws a usage error if the run's brokers cannot move replicas.
void require_log_dir_moves(kafka::Cluster const& cluster, std::vector<LogDirMove> const& moves);
// Prints a line for each move, and throws UserError for the first that fails.
void start_log_dir_moves(kafka::Cluster& cluster, std::vector<LogDirMove> const& moves);

}  // namespace odradek::cli
