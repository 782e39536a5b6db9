#include "tools/cli/commands/kafka/log_dir_moves.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "model/analysis/view/replicas.h"
#include "model/base/config/log_dir_path.h"
#include "model/scenario/extensions.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

std::string LogDirMove::status() const
{
    if (!current)
        return fmt::format("Partition {}-{} is not found in any live log dir on broker {}. There "
                           "is likely an offline log directory on the broker.",
                           topic, partition, broker.value);
    std::string const destination = future.value_or(*current);
    if (destination == target)
        return fmt::format("Reassignment of replica {}-{}-{} {}.", topic, partition, broker.value,
                           future ? "is still in progress" : "completed successfully");
    return fmt::format("Partition {}-{} on broker {} is {} log dir {} {} {}.", topic, partition,
                       broker.value, future ? "being moved to" : "not being moved from",
                       log_dir_path(broker, destination), future ? "instead of" : "to",
                       log_dir_path(broker, target));
}

static void locate_moved_replica(kafka::Cluster const& cluster, LogDirMove& move)
{
    auto const node = cluster.broker_node(move.broker);
    auto const topic = cluster.image().topic(move.topic);
    if (!node || !topic || !cluster.running(*node))
        return;
    for (auto const& dir : kafka::view::log_dirs(cluster, move.broker))
        for (kafka::DescribedReplica const& replica : dir.replicas)
            if (replica.partition == kafka::TopicPartition{topic->id(), move.partition})
                (replica.is_future ? move.future : move.current) = dir.log_dir;
}

std::vector<LogDirMove> log_dir_moves(kafka::Cluster const& cluster,
                                      std::vector<ReassignedPartition> const& targets)
{
    std::vector<LogDirMove> moves;
    for (ReassignedPartition const& target : targets)
        for (std::size_t i = 0; i < target.replicas.size(); ++i)
            if (target.log_dirs[i] != "any") {
                moves.push_back({target.topic, target.partition, target.replicas[i],
                                 kafka::log_dir_of_path(target.replicas[i], target.log_dirs[i])});
                locate_moved_replica(cluster, moves.back());
            }
    std::stable_sort(moves.begin(), moves.end(), [](auto const& a, auto const& b) {
        return std::tie(a.broker, a.topic, a.partition) < std::tie(b.broker, b.topic, b.partition);
    });
    return moves;
}

void require_log_dir_moves(kafka::Cluster const& cluster, std::vector<LogDirMove> const& moves)
{
    if (!moves.empty() && !kafka::tracks_log_directories(cluster.scenario()))
        throw usage_error(
            "moves between log directories are not simulated in this run",
            "add storage.directories to the scenario, or set all log_dirs to \"any\"");
}

void start_log_dir_moves(kafka::Cluster& cluster, std::vector<LogDirMove> const& moves)
{
    for (LogDirMove const& move : moves) {
        kafka::AlterReplicaLogDirsOrder request{
            {{move.broker, {move.topic, move.partition, move.target}}}, true};
        kafka::BrokerAnswer const response = ask_brokers(cluster, std::move(request)).at(0);
        if (response.error != kafka::Error::none)
            throw UserError{ExitCode::violated,
                            {},
                            fmt::format("Failed to alter dir for {}-{}-{}: {}", move.topic,
                                        move.partition, move.broker.value,
                                        exception_text(response)),
                            {}};
        fmt::print(
            "Successfully started moving log directory to {} for replica {}-{} with broker {} \n",
            log_dir_path(move.broker, move.target), move.topic, move.partition, move.broker.value);
    }
}

}  // namespace odradek::cli
