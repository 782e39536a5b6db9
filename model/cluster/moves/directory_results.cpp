// The metrics and result tables of log directories and replica moves.
#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/moves/directory_monitor.h"
#include "model/cluster/process.h"

namespace odradek::kafka::moves {

namespace {

bool has_label(Labels const& labels, std::string_view name, std::string const& value)
{
    auto const wanted = labels.find(name);
    return wanted == labels.end() || wanted->second == value;
}

bool names_partition(Labels const& labels, TopicPartition id, Names const& names)
{
    return has_label(labels, "topic", names.topic(id.topic)) &&
           has_label(labels, "partition", std::to_string(id.partition));
}

ResultBytes byte_cell(std::uint64_t bytes) { return {static_cast<std::int64_t>(bytes)}; }

struct DirectoryUse {
    BrokerId broker;
    std::int64_t index{0};
    std::string path{};
    std::string state{};
    sim::Disk::DeviceState device{};
    std::int64_t replicas{0};
    std::uint64_t log_bytes{0};  // Future logs included.
};

std::vector<DirectoryUse> directory_use(Labels const& labels, Situation const& cluster)
{
    std::vector<DirectoryUse> all;
    for (NodeId const node : cluster.roster.brokers()) {
        Broker const& broker = *cluster.engine.process(node).as<Broker>();
        if (!has_label(labels, "broker", std::to_string(broker.config().id.value)))
            continue;
        DescribeLogDirsResponse const described = broker.replicas().describe_log_dirs();
        for (std::uint32_t i = 0; i < described.log_dirs.size(); ++i) {
            if (!has_label(labels, "directory", std::to_string(i)))
                continue;
            LogDirectory const& directory = broker.replicas().directories()[i];
            DirectoryUse use{broker.config().id, i, directory.path};
            use.state = !directory.online                                ? "offline"
                        : !cluster.engine.running(node)                  ? "broker down"
                        : directory.is_cordoned(*broker.config().broker) ? "cordoned"
                                                                         : "online";
            use.device = cluster.engine.disk(cluster.engine.host_of(node)).device_state(use.path);
            for (DescribedReplica const& replica : described.log_dirs[i].replicas)
                if (names_partition(labels, replica.partition, cluster.names)) {
                    use.replicas += replica.is_future ? 0 : 1;
                    use.log_bytes += replica.size;
                }
            all.push_back(std::move(use));
        }
    }
    return all;
}

ResultTable directory_table(Situation const& cluster)
{
    ResultTable table{"directories",
                      "Directories",
                      {{"broker", "broker"},
                       {"index", ""},
                       {"path", "directory"},
                       {"state", "state"},
                       {"replicas", "replicas"},
                       {"logBytes", "logs"},
                       {"disk", "disk"},
                       {"usedBytes", "used"},
                       {"peakBytes", "peak"},
                       {"capacityBytes", "capacity"},
                       {"busyNs", "busy"}}};
    for (DirectoryUse const& use : directory_use({}, cluster))
        table.rows.push_back(
            {std::int64_t{use.broker.value}, use.index, use.path, use.state, use.replicas,
             byte_cell(use.log_bytes), std::string(use.device.mounted ? "separate" : "shared"),
             byte_cell(use.device.used), byte_cell(use.device.peak),
             use.device.capacity == UINT64_MAX ? ResultCell{}
                                               : ResultCell{byte_cell(use.device.capacity)},
             use.device.busy});
    return table;
}

// A move that only chaos asked for does not make a run inconclusive.
bool timeline_moves_replicas(Scenario const& scenario)
{
    return std::any_of(scenario.timeline.begin(), scenario.timeline.end(), [](Step const& step) {
        return step.action.verb == Verb::move_replica || step.action.verb == Verb::reassign;
    });
}

}  // namespace

bool DirectoryMonitor::has_metric(std::string_view name) const
{
    return name.starts_with("directory.");
}

std::optional<std::int64_t> DirectoryMonitor::metric(std::string_view name, Labels const& labels,
                                                     Situation const& cluster) const
{
    std::vector<DirectoryUse> const directories = directory_use(labels, cluster);
    if (directories.empty())
        return std::nullopt;
    std::int64_t value = 0;
    for (DirectoryUse const& use : directories) {
        if (name == "directory.replicas")
            value += use.replicas;
        else if (name == "directory.log.bytes")
            value += static_cast<std::int64_t>(use.log_bytes);
        else if (name == "directory.disk.bytes")
            value = std::max(value, static_cast<std::int64_t>(use.device.used));
        for (MoveRecord const& move : moves_) {
            if (move.broker != use.broker || move.to != use.path ||
                !names_partition(labels, move.partition, cluster.names))
                continue;
            if (name == "directory.moves")
                value += move.succeeded() ? 1 : 0;
            else if (name == "directory.move.time")
                value = std::max(value, move.duration(cluster.now()).ns);
        }
    }
    return value;
}

ResultTable DirectoryMonitor::move_table(Situation const& cluster, RunResult& result) const
{
    ResultTable table{"moves",
                      "Replica moves",
                      {{"partition", "partition"},
                       {"broker", "broker"},
                       {"from", "from"},
                       {"to", "to"},
                       {"state", "state"},
                       {"startedNs", "started"},
                       {"durationNs", "duration"},
                       {"copiedBytes", "copied"}}};
    std::vector<std::string> unfinished;
    for (MoveRecord const& move : moves_) {
        std::string const name = cluster.names.partition(move.partition);
        std::uint64_t bytes = move.bytes;
        if (!move.is_over()) {
            Broker const& broker =
                *cluster.engine.process(*cluster.roster.broker_node(move.broker)).as<Broker>();
            auto const& futures = broker.replicas().partitions().future_logs();
            if (auto const future = futures.find(move.partition); future != futures.end())
                bytes = future->second.size_bytes();
            unfinished.push_back(
                fmt::format("{} to {} on broker-{}", name, move.to, move.broker.value));
        }
        table.rows.push_back({name, std::int64_t{move.broker.value}, move.from, move.to,
                              std::string(to_string(move.state)),
                              move.started.time - sim::Instant{}, move.duration(cluster.now()),
                              byte_cell(bytes)});
    }
    if (!unfinished.empty())
        result.findings.push_back(Finding::notice(
            "step-unfinished", "",
            fmt::format(
                "the move of {}{} was not complete when the run ended", unfinished[0],
                unfinished.size() == 1 ? "" : fmt::format(" and {} more", unfinished.size() - 1)),
            timeline_moves_replicas(cluster.scenario)));
    return table;
}

void DirectoryMonitor::report(check::ClusterEnd const& /*end*/, Situation const& cluster,
                              check::Judges const& /*checkers*/, RunResult& result) const
{
    if (moves_.empty() && cluster.scenario.storage.directories.empty())
        return;
    ResultSection section{"logDirectories", "Log directories"};
    section.tables.push_back(directory_table(cluster));
    if (!moves_.empty()) {
        auto const completed = std::count_if(
            moves_.begin(), moves_.end(), [](MoveRecord const& move) { return move.succeeded(); });
        section.summary.push_back(
            fmt::format("Replica moves completed: {} of {}.", completed, moves_.size()));
        section.tables.push_back(move_table(cluster, result));
    }
    result.sections.push_back(std::move(section));
}

}  // namespace odradek::kafka::moves
