#include "tools/cli/commands/replay/internals_text.h"

#include <algorithm>
#include <ranges>
#include <vector>

#include <fmt/format.h>

#include "model/analysis/view/nodes.h"
#include "model/analysis/view/replicas.h"
#include "model/cluster/situation.h"
#include "sim/engine/clock.h"
#include "tools/cli/commands/replay/narrow_text.h"

namespace odradek::cli {

namespace {

using kafka::Cluster;
using kafka::NodeId;

std::vector<NodeId> all_nodes(Cluster const& cluster)
{
    std::vector<NodeId> nodes(cluster.node_count());
    for (auto const [index, node] : std::views::enumerate(nodes))
        node = NodeId{static_cast<std::uint16_t>(index)};
    return nodes;
}

std::optional<NodeId> node_named(Cluster const& cluster, std::string const& name)
{
    for (NodeId const node : all_nodes(cluster))
        if (cluster.name(node) == name)
            return node;
    return std::nullopt;
}

std::string process_state(Cluster const& cluster, NodeId node)
{
    if (!cluster.has_power(node))
        return "powered off";
    if (!cluster.running(node))
        return cluster.incarnation(node) == 0 ? "not started" : "down";
    return cluster.paused(node) ? "paused" : "up";
}

std::string activity_table(Cluster const& cluster, std::vector<NodeId> const& nodes)
{
    TextRows rows;
    for (NodeId const node : nodes)
        rows.push_back({cluster.name(node), process_state(cluster, node),
                        kafka::view::activity(cluster, node)});
    return narrow_table(rows);
}

std::optional<kafka::view::Replica> running_log(ViewSource const& source, int broker,
                                                View::Partition const& partition)
{
    kafka::TopicId const topic = source.image().topic(std::string_view(partition.topic))->id();
    return kafka::view::running_replica(source.cluster, kafka::BrokerId{broker},
                                        {topic, partition.index});
}

std::string ensemble_text(Cluster const& cluster)
{
    std::string text = "no broker is the controller\n";
    if (std::optional<NodeId> const active = cluster.active_controller())
        text = fmt::format("{} is the controller, epoch {}\n", cluster.name(*active),
                           cluster.situation().controllers().epoch_of(*active).value);
    TextRows rows;
    for (NodeId const node : cluster.situation().roster.zookeepers()) {
        auto const server = *kafka::view::server(cluster, node).zookeeper;
        rows.push_back({cluster.name(node), process_state(cluster, node),
                        !server.serves ? "not serving"
                        : server.leads ? "ensemble leader"
                                       : "follows",
                        fmt::format("zxid {:#x}", server.zxid),
                        fmt::format("{} znodes", server.znodes)});
    }
    return text + narrow_table(rows);
}

}  // namespace

std::string processes_text(ViewSource const& source)
{
    return activity_table(source.cluster, all_nodes(source.cluster));
}

std::string clients_text(ViewSource const& source)
{
    return activity_table(source.cluster, source.cluster.clients());
}

std::string process_text(ViewSource const& source, std::string const& name)
{
    Cluster const& cluster = source.cluster;
    std::optional<NodeId> const node = node_named(cluster, name);
    if (!node)
        return {};
    std::string text = fmt::format("{} is {}, incarnation {}\n", name,
                                   process_state(cluster, *node), cluster.incarnation(*node));
    if (std::string const activity = kafka::view::activity(cluster, *node); !activity.empty())
        text += "  " + activity + "\n";
    for (std::string const& line : kafka::view::pending_work(cluster, *node))
        text += "  " + line + "\n";
    kafka::view::Server const server = kafka::view::server(cluster, *node);
    if (server.image != nullptr)
        text += fmt::format("  metadata up to offset {}\n", server.image->end_offset().value);
    if (server.broker)
        text += fmt::format("  waiting in purgatory: {} produces, {} fetches\n",
                            server.broker->delayed_produces, server.broker->delayed_fetches);
    sim::Clock const& clock = cluster.clock(*node);
    if (clock.error(cluster.now()) != sim::Duration{} || clock.is_frozen())
        text +=
            fmt::format("  its clock is off by {}{}\n", sim::to_string(clock.error(cluster.now())),
                        clock.is_frozen() ? " and is frozen" : "");
    return text;
}

std::string segment_counts_text(ViewSource const& source)
{
    TextRows rows;
    for (View::Partition const& partition : View{source}.partitions(View::Topics::all)) {
        std::string counts;
        for (int const broker : partition.replicas)
            if (auto const log = running_log(source, broker, partition))
                counts += fmt::format("{}{} on {}", counts.empty() ? "" : ", ", log->segment_count,
                                      View{source}.broker(broker).name);
        rows.push_back({partition.name(), counts.empty() ? "not on any running broker" : counts});
    }
    return rows.empty() ? "there are no partitions yet\n" : narrow_table(rows);
}

std::string segments_text(ViewSource const& source, std::string const& partition)
{
    constexpr std::size_t most = 20;  // For each log.
    Cluster const& cluster = source.cluster;
    std::vector<View::Partition> const all = View{source}.partitions(View::Topics::all);
    auto const found = std::ranges::find(all, partition, &View::Partition::name);
    if (found == all.end())
        return {};
    TextRows rows{{"", "offsets", "bytes", "unflushed"}};
    for (int const broker : found->replicas) {
        std::string const name = View{source}.broker(broker).name;
        auto const log = running_log(source, broker, *found);
        if (!log) {
            rows.push_back({name, "no log", "", ""});
            continue;
        }
        sim::Disk const& disk = cluster.disk(*cluster.broker_node(log->broker));
        if (log->segment_count > most)
            rows.push_back({name, fmt::format("{} earlier", log->segment_count - most), "", ""});
        for (auto const& [base, end, empty, bytes, file] : last_segments(cluster, *log, most))
            rows.push_back(
                {name,
                 empty ? fmt::format("from {} on", base.value)
                       : fmt::format("{} to {}", base.value, end.value - 1),
                 std::to_string(bytes),
                 std::to_string(bytes - std::min(bytes, disk.durable_size(cluster.now(), file)))});
    }
    return narrow_table(rows);
}

std::string quorum_text(ViewSource const& source)
{
    Cluster const& cluster = source.cluster;
    if (cluster.scenario().cluster.zookeeper)
        return ensemble_text(cluster);
    std::string text = "no controller is active\n";
    if (std::optional<NodeId> const active = cluster.active_controller()) {
        kafka::DescribeQuorumResponse const quorum =
            cluster.situation().controllers().describe_quorum();
        text = fmt::format("{} leads the metadata quorum in epoch {}, high watermark {}\n",
                           cluster.name(*active), quorum.leader_epoch.value,
                           quorum.high_watermark.value);
    }
    TextRows rows;
    for (NodeId const node : all_nodes(cluster))
        if (auto const raft = kafka::view::server(cluster, node).raft)
            rows.push_back(
                {cluster.name(node), process_state(cluster, node),
                 std::ranges::contains(cluster.controllers(), node) ? "controller" : "observer",
                 fmt::format("log end {}", raft->log_end.value),
                 fmt::format("high watermark {}", raft->high_watermark.value)});
    return text + narrow_table(rows);
}

std::string disks_text(ViewSource const& source)
{
    Cluster const& cluster = source.cluster;
    TextRows rows{{"", "files", "bytes", "unflushed"}};
    for (NodeId const node : all_nodes(cluster)) {
        if (kafka::view::server(cluster, node).image == nullptr)
            continue;
        sim::Disk const& disk = cluster.disk(node);
        std::size_t files = 0;
        std::uint64_t bytes = 0;
        std::uint64_t durable = 0;
        for (sim::FileId file{0}; file.value < disk.file_count(); ++file.value)
            if (disk.exists(file)) {
                ++files;
                bytes += disk.size(file);
                durable += std::min(disk.size(file), disk.durable_size(cluster.now(), file));
            }
        rows.push_back({cluster.name(node), std::to_string(files), std::to_string(bytes),
                        std::to_string(bytes - durable)});
    }
    return narrow_table(rows);
}

std::string messages_text(ViewSource const& source, std::string const& node)
{
    Cluster const& cluster = source.cluster;
    if (!node.empty() && !node_named(cluster, node))
        return {};
    std::string text;
    for (auto const& [transit, name] : kafka::view::messages_in_flight(cluster)) {
        if (!node.empty() && cluster.name(transit.from) != node && cluster.name(transit.to) != node)
            continue;
        std::string const state = transit.is_unread ? "waits behind an earlier request"
                                  : transit.is_obstructed || transit.arrival < cluster.now()
                                      ? "is blocked or held"
                                      : "is due at " + sim::to_string(transit.arrival);
        text +=
            fmt::format("  {} from {} to {}, sent at {}, {}\n", name, cluster.name(transit.from),
                        cluster.name(transit.to), sim::to_string(transit.sent), state);
    }
    return text.empty() ? "no message is in flight, apart from idle fetches\n" : text;
}

}  // namespace odradek::cli
