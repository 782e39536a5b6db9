#include "tools/cli/commands/replay/views.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <sstream>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/analysis/view/nodes.h"
#include "model/analysis/view/replicas.h"
#include "model/cluster/situation.h"
#include "sim/engine/clock.h"
#include "tools/cli/commands/replay/narrow_text.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"
#include "tools/cli/output/values.h"
#include "tools/library/view_source.h"

namespace odradek::cli {

namespace {

using kafka::BrokerId;
using kafka::Cluster;
using kafka::NodeId;

// Of a table that is too wide: a paragraph for each row, with the titles in it.
std::string as_paragraphs(std::vector<std::vector<std::string>> const& rows)
{
    constexpr std::size_t longest_name = 20;
    bool const has_titles = rows.front().front().empty();
    std::size_t width = 0;
    for (std::vector<std::string> const& row : rows)
        width = std::max(width, row.front().size());
    std::size_t const margin = width > longest_name ? 4 : width + 4;
    std::string text;
    for (std::size_t i = has_titles ? 1 : 0; i < rows.size(); ++i) {
        std::string words;
        for (std::size_t column = 1; column < rows[i].size(); ++column) {
            if (rows[i][column].empty())
                continue;
            std::string const title = has_titles ? rows.front()[column] : std::string{};
            words +=
                (words.empty() ? "" : ", ") + title + (title.empty() ? "" : " ") + rows[i][column];
        }
        text += paragraph("  " + rows[i].front(), margin, words, narrow_width);
    }
    return text;
}

// Rows under titles, each column as wide as it has to be.
std::string aligned(std::vector<std::vector<std::string>> const& rows)
{
    std::vector<std::size_t> widths;
    for (std::vector<std::string> const& row : rows)
        for (std::size_t i = 0; i < row.size(); ++i) {
            if (i == widths.size())
                widths.push_back(0);
            widths[i] = std::max(widths[i], row[i].size());
        }
    std::size_t const width = std::accumulate(widths.begin(), widths.end(), 2 * widths.size());
    return width > narrow_width ? as_paragraphs(rows) : aligned_text(rows, "l");
}

std::string state_of(Cluster const& cluster, NodeId node)
{
    if (!cluster.has_power(node))
        return "powered off";
    if (!cluster.running(node))
        return cluster.incarnation(node) == 0 ? "not started" : "down";
    return cluster.paused(node) ? "paused" : "up";
}

std::string offset_text(std::int64_t offset)
{
    return offset == kafka::no_offset.value ? "-" : std::to_string(offset);
}

std::string broker_text(Cluster const& cluster, int id)
{
    std::optional<NodeId> const node = cluster.broker_node(BrokerId{id});
    return node ? cluster.name(*node) : std::string{"nobody"};
}

std::string head(Cluster const& cluster)
{
    return fmt::format("{}, {} events so far, {} pending\n", sim::to_string(cluster.now()),
                       cluster.events_handled(), cluster.events_pending());
}

template <class Visit>
void for_each_node(Cluster const& cluster, Visit&& visit)
{
    for (std::size_t i = 0; i < cluster.node_count(); ++i)
        visit(NodeId{static_cast<std::uint16_t>(i)});
}

std::vector<std::string> partition_row(Cluster const& cluster, View::Partition const& it)
{
    return {it.name(), it.leader ? "led by " + broker_text(cluster, *it.leader) : "no leader",
            fmt::format("leader epoch {}", it.leader_epoch), "replicas " + sim::print(it.replicas),
            "ISR " + sim::print(it.isr)};
}

std::vector<View::Partition> all_partitions(Cluster const& cluster)
{
    ViewSource const source{cluster};
    return View{source}.partitions(View::Topics::all);
}

std::optional<kafka::view::Replica> running_log(Cluster const& cluster, int broker,
                                                View::Partition const& partition)
{
    kafka::TopicId const topic = cluster.image().topic(std::string_view(partition.topic))->id();
    return kafka::view::running_replica(cluster, BrokerId{broker}, {topic, partition.index});
}

}  // namespace

std::string view_of_cluster(Cluster& cluster)
{
    std::vector<std::vector<std::string>> rows;
    for_each_node(cluster, [&](NodeId node) {
        rows.push_back(
            {cluster.name(node), state_of(cluster, node), kafka::view::activity(cluster, node)});
    });
    std::string text = head(cluster) + aligned(rows);
    std::vector<std::vector<std::string>> unwell;
    std::size_t partitions = 0;
    for (View::Partition const& each : all_partitions(cluster)) {
        ++partitions;
        if (!each.leader || each.isr.size() < each.replicas.size())
            unwell.push_back(partition_row(cluster, each));
    }
    text += fmt::format("{} partitions, {} of them without a leader or with replicas out of sync\n",
                        partitions, unwell.size());
    return text + aligned(unwell) + view_of_violations(cluster);
}

std::string view_of_node(Cluster& cluster, std::string const& name)
{
    std::string text;
    for_each_node(cluster, [&](NodeId node) {
        if (cluster.name(node) != name)
            return;
        kafka::view::Server const server = kafka::view::server(cluster, node);
        sim::Clock const& clock = cluster.clock(node);
        text = fmt::format("{} is {}, incarnation {}\n", name, state_of(cluster, node),
                           cluster.incarnation(node));
        std::string const does = kafka::view::activity(cluster, node);
        if (!does.empty())
            text += "  " + does + "\n";
        for (std::string const& line : kafka::view::pending_work(cluster, node))
            text += "  " + line + "\n";
        if (kafka::MetadataImage const* const image = server.image)
            text += fmt::format("  metadata up to offset {}\n", image->end_offset().value);
        if (auto const& broker = server.broker)
            text += fmt::format("  waiting in purgatory: {} produces, {} fetches\n",
                                broker->delayed_produces, broker->delayed_fetches);
        if (clock.error(cluster.now()) != sim::Duration{} || clock.is_frozen())
            text += fmt::format("  its clock is off by {}{}\n",
                                sim::to_string(clock.error(cluster.now())),
                                clock.is_frozen() ? " and is frozen" : "");
    });
    return text;
}

std::string view_of_partition(Cluster& cluster, std::string const& name)
{
    ViewSource const source{cluster};
    for (View::Partition const& each : all_partitions(cluster)) {
        if (each.name() != name)
            continue;
        std::string text = aligned({partition_row(cluster, each)});
        std::vector<std::vector<std::string>> rows{
            {"", "role, epoch", "log start", "log end", "HW", "LSO"}};
        for (View::Replica const& replica : View{source}.replicas(each.topic, each.index))
            rows.push_back(
                {broker_text(cluster, replica.broker),
                 !replica.running    ? "down"
                 : replica.is_leader ? fmt::format("leader, {}", replica.leader_epoch)
                                     : fmt::format("follower, {}", replica.leader_epoch),
                 offset_text(replica.log_start), offset_text(replica.log_end),
                 offset_text(replica.high_watermark), offset_text(replica.last_stable_offset)});
        return text + aligned(rows);
    }
    return {};
}

std::string view_of_segments(Cluster& cluster, std::string const& partition)
{
    constexpr std::size_t most = 20;  // Of each log the last ones, which are at work.
    for (View::Partition const& each : all_partitions(cluster)) {
        if (each.name() != partition)
            continue;
        std::vector<std::vector<std::string>> rows{{"", "offsets", "bytes", "unflushed"}};
        for (int const broker : each.replicas) {
            std::string const name = broker_text(cluster, broker);
            auto const log = running_log(cluster, broker, each);
            if (!log) {
                rows.push_back({name, "no log", "", ""});
                continue;
            }
            sim::Disk const& disk = cluster.disk(*cluster.broker_node(log->broker));
            if (log->segment_count > most)
                rows.push_back(
                    {name, fmt::format("{} earlier", log->segment_count - most), "", ""});
            for (auto const& [base, end, empty, bytes, file] : last_segments(cluster, *log, most)) {
                std::uint64_t const durable =
                    std::min(bytes, disk.durable_size(cluster.now(), file));
                rows.push_back({name,
                                empty ? fmt::format("from {} on", base.value)
                                      : fmt::format("{} to {}", base.value, end.value - 1),
                                std::to_string(bytes), std::to_string(bytes - durable)});
            }
        }
        return aligned(rows);
    }
    return {};
}

std::string view_of_segments(Cluster& cluster)
{
    std::vector<std::vector<std::string>> rows;
    for (View::Partition const& each : all_partitions(cluster)) {
        std::string counts;
        for (int const broker : each.replicas)
            if (auto const log = running_log(cluster, broker, each))
                counts += fmt::format("{}{} on {}", counts.empty() ? "" : ", ", log->segment_count,
                                      broker_text(cluster, broker));
        rows.push_back({each.name(),
                        counts.empty() ? "not on any running broker" : counts});
    }
    return rows.empty() ? "there are no partitions yet\n" : aligned(rows);
}

std::string view_of_partitions(Cluster& cluster)
{
    std::vector<std::vector<std::string>> rows;
    for (View::Partition const& each : all_partitions(cluster))
        rows.push_back(partition_row(cluster, each));
    return rows.empty() ? "there are no partitions yet\n" : aligned(rows);
}

std::string view_of_group(Cluster& cluster, std::string const& name)
{
    ViewSource const source{cluster};
    std::vector<View::Group> const groups = View{source}.groups();
    auto const group = std::ranges::find(groups, name, &View::Group::id);
    if (group == groups.end())
        return {};
    std::string text = fmt::format("group {} is {}, generation {}{}, coordinated by {}\n", name,
                                   group->state, group->generation,
                                   group->assignor.empty() ? "" : ", assignor " + group->assignor,
                                   broker_text(cluster, *group->coordinator));
    std::vector<std::vector<std::string>> rows;
    for (View::Member const& member : group->members)
        rows.push_back({member.client_id,
                        member.partitions.empty()
                            ? "no assignment"
                            : fmt::format("assigned {}", fmt::join(member.partitions, ", "))});
    text += aligned(rows);
    rows.clear();
    for (auto const& [partition, offset] : group->offsets)
        rows.push_back({partition, fmt::format("committed {}", offset)});
    // Shorter names first, so that orders-2 precedes orders-10.
    std::ranges::stable_sort(rows, {}, [](std::vector<std::string> const& row) {
        return std::pair{row[0].substr(0, row[0].rfind('-')), row[0].size()};
    });
    return text + aligned(rows);
}

std::string view_of_groups(Cluster& cluster)
{
    ViewSource const source{cluster};
    std::string text;
    for (View::Group const& group : View{source}.groups())
        text += fmt::format("  {}  {}, {} members, coordinated by {}\n", group.id, group.state,
                            group.members.size(), broker_text(cluster, *group.coordinator));
    return text.empty() ? "there are no groups\n" : text;
}

static std::string view_of_ensemble(Cluster& cluster)
{
    std::string text = "no broker is the controller\n";
    if (std::optional<NodeId> const active = cluster.active_controller())
        text = fmt::format("{} is the controller, epoch {}\n", cluster.name(*active),
                           cluster.situation().controllers().epoch_of(*active).value);
    std::vector<std::vector<std::string>> rows;
    for (NodeId const node : cluster.situation().roster.zookeepers()) {
        auto const server = *kafka::view::server(cluster, node).zookeeper;
        rows.push_back({cluster.name(node), state_of(cluster, node),
                        !server.serves ? "not serving"
                        : server.leads ? "ensemble leader"
                                       : "follows",
                        fmt::format("zxid {:#x}", server.zxid),
                        fmt::format("{} znodes", server.znodes)});
    }
    return text + aligned(rows);
}

std::string view_of_quorum(Cluster& cluster)
{
    if (cluster.scenario().cluster.zookeeper)
        return view_of_ensemble(cluster);
    std::string text = "no controller is active\n";
    if (std::optional<NodeId> const active = cluster.active_controller()) {
        kafka::DescribeQuorumResponse const quorum =
            cluster.situation().controllers().describe_quorum();
        text = fmt::format("{} leads the metadata quorum in epoch {}, high watermark {}\n",
                           cluster.name(*active), quorum.leader_epoch.value,
                           quorum.high_watermark.value);
    }
    std::vector<std::vector<std::string>> rows;
    for_each_node(cluster, [&](NodeId node) {
        auto const raft = kafka::view::server(cluster, node).raft;
        if (!raft)
            return;
        bool const votes = std::find(cluster.controllers().begin(), cluster.controllers().end(),
                                     node) != cluster.controllers().end();
        rows.push_back({cluster.name(node), state_of(cluster, node),
                        votes ? "controller" : "observer",
                        fmt::format("log end {}", raft->log_end.value),
                        fmt::format("high watermark {}", raft->high_watermark.value)});
    });
    return text + aligned(rows);
}

std::string view_of_transactions(Cluster& cluster, std::string const& id)
{
    std::vector<std::vector<std::string>> rows;
    ViewSource const source{cluster};
    for (View::Transaction const& each : View{source}.transactions()) {
        if (!id.empty() && each.id != id)
            continue;
        rows.push_back(
            {each.id, each.state + (each.pending ? ", transition pending" : ""),
             fmt::format("producer id {}, epoch {}", each.producer_id, each.producer_epoch),
             "coordinated by " + broker_text(cluster, *each.coordinator),
             each.partitions.empty()
                 ? ""
                 : fmt::format("partitions {}", fmt::join(each.partitions, ", "))});
    }
    if (rows.empty())
        return id.empty() ? "there are no transactional ids\n" : "";
    return aligned(rows);
}

std::string view_of_clients(Cluster& cluster)
{
    std::vector<std::vector<std::string>> rows;
    for (NodeId const node : cluster.clients())
        rows.push_back(
            {cluster.name(node), state_of(cluster, node), kafka::view::activity(cluster, node)});
    return aligned(rows);
}

std::string view_of_disks(Cluster& cluster)
{
    std::vector<std::vector<std::string>> rows{{"", "files", "bytes", "unflushed"}};
    for_each_node(cluster, [&](NodeId node) {
        if (kafka::view::server(cluster, node).image == nullptr)
            return;
        sim::Disk const& disk = cluster.disk(node);
        std::size_t files = 0;
        std::uint64_t bytes = 0;
        std::uint64_t durable = 0;
        for (std::uint32_t i = 0; i < disk.file_count(); ++i) {
            sim::FileId const file{i};
            if (!disk.exists(file))
                continue;
            ++files;
            bytes += disk.size(file);
            durable += std::min(disk.size(file), disk.durable_size(cluster.now(), file));
        }
        rows.push_back({cluster.name(node), std::to_string(files), std::to_string(bytes),
                        std::to_string(bytes - durable)});
    });
    return aligned(rows);
}

std::string view_of_records(Cluster& cluster, std::string const& which)
{
    constexpr std::size_t most = 20;
    std::istringstream words(which);
    std::string name;
    words >> name;
    std::vector<View::Partition> const partitions = all_partitions(cluster);
    auto const partition = std::ranges::find(partitions, name, &View::Partition::name);
    if (partition == partitions.end())
        return {};
    std::optional<int> broker = partition->leader;
    std::optional<std::uint64_t> from;
    for (std::string word; words >> word;) {
        auto const named = std::ranges::find(partition->replicas, word,
                                             [&](int id) { return broker_text(cluster, id); });
        if (named != partition->replicas.end())
            broker = *named;
        else if (!(from = whole_number(word)))
            throw usage_error(
                fmt::format("\"{}\" is neither a replica of {} nor an offset", word, name),
                fmt::format("`show {}` lists the replicas", name));
    }
    if (!broker)
        throw usage_error(name + " has no leader", "add a broker's name");
    ViewSource const source{cluster};
    std::vector<View::Replica> const replicas =
        View{source}.replicas(partition->topic, partition->index);
    auto const replica = std::ranges::find(replicas, *broker, &View::Replica::broker);
    if (replica == replicas.end() || !replica->running)
        return fmt::format("{} has no running replica of {}\n", broker_text(cluster, *broker),
                           name);
    std::vector<View::Record> records;
    try {
        records = View{source}.log(
            partition->topic, partition->index, broker,
            static_cast<std::int64_t>(std::min<std::uint64_t>(from.value_or(0), INT64_MAX)));
    } catch (SimulationError const& error) {
        throw usage_error(error.what());
    }
    std::size_t const omitted = records.size() - std::min(records.size(), most);
    std::vector<std::vector<std::string>> rows{{"", "record", "epoch", "key", "transaction"}};
    for (View::Record const& record :
         std::span{records}.subspan(from ? 0 : omitted, records.size() - omitted))
        rows.push_back({std::to_string(record.offset), record.id,
                        std::to_string(record.leader_epoch),
                        record.key ? fmt::format("{:?}", *record.key) : "",
                        record.transaction == "none" ? "" : record.transaction});
    return fmt::format("{} on {}, high watermark {}\n", name, broker_text(cluster, *broker),
                       offset_text(replica->high_watermark)) +
           (records.empty() ? "  no records\n" : aligned(rows)) +
           (omitted == 0 ? ""
                         : fmt::format("  {} not shown; add an offset to see others\n",
                                       counted(omitted, from ? "later record" : "earlier record")));
}

std::string view_of_messages(Cluster& cluster, std::string const& node)
{
    bool is_known = node.empty();
    for_each_node(cluster, [&](NodeId id) { is_known = is_known || cluster.name(id) == node; });
    if (!is_known)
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

std::string violation_text(kafka::check::Violation const& violation)
{
    std::string text = fmt::format("{}{}, detected at {}\n    {}\n", violation.name,
                                   extent_text(violation.count, violation.unit),
                                   sim::to_string(violation.time), violation.what);
    for (std::string const& fact : violation.because)
        text += fmt::format("      {}\n", fact);
    return text;
}

std::string view_of_violations(Cluster& cluster)
{
    std::string text;
    for (kafka::check::Violation const& violation : cluster.violations())
        text += violation_text(violation);
    return text.empty() ? "no invariant has been violated so far\n" : text;
}

}  // namespace odradek::cli
