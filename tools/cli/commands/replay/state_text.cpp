#include "tools/cli/commands/replay/state_text.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <span>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/text/spelling.h"
#include "model/scenario/conditions/event_table.h"
#include "model/scenario/conditions/matching.h"
#include "model/scenario/properties/condition_parts.h"
#include "sim/trace/one_line.h"
#include "tools/cli/commands/replay/internals_text.h"
#include "tools/cli/commands/replay/narrow_text.h"
#include "tools/cli/commands/replay/run_change.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/results/story_choice.h"

namespace odradek::cli {

namespace {

std::string offset_text(std::int64_t offset) { return offset < 0 ? "-" : std::to_string(offset); }

std::optional<View::Partition> partition_named(View const& view, std::string const& name)
{
    for (View::Partition const& partition : view.partitions(View::Topics::all))
        if (partition.name() == name)
            return partition;
    return std::nullopt;
}

std::vector<std::string> partition_row(View const& view, View::Partition const& partition)
{
    return {partition.name(),
            partition.leader ? "led by " + view.broker(*partition.leader).name : "no leader",
            fmt::format("leader epoch {}", partition.leader_epoch),
            "replicas " + sim::print(partition.replicas), "ISR " + sim::print(partition.isr)};
}

std::string violations_text(ViewSource const& source)
{
    std::string text;
    for (kafka::check::Violation const& violation : source.cluster.violations())
        text += violation_text(violation);
    if (!text.empty())
        return text;
    return source.cluster.over() ? "no invariant has been violated\n"
                                 : "no violation so far, but some checks run only at the end\n";
}

std::string overview_text(ViewSource const& source)
{
    View const view{source};
    std::vector<View::Partition> const partitions = view.partitions(View::Topics::all);
    TextRows degraded;
    for (View::Partition const& partition : partitions)
        if (!partition.leader || partition.isr.size() < partition.replicas.size())
            degraded.push_back(partition_row(view, partition));
    return fmt::format("{}, {} events so far, {} pending\n{}"
                       "{} partitions, {} of them without a leader or with replicas out of sync\n",
                       sim::to_string(source.cluster.now()), source.cluster.events_handled(),
                       source.cluster.events_pending(), processes_text(source), partitions.size(),
                       degraded.size()) +
           narrow_table(degraded) + violations_text(source);
}

std::string partitions_text(ViewSource const& source)
{
    View const view{source};
    TextRows rows;
    for (View::Partition const& partition : view.partitions(View::Topics::all))
        rows.push_back(partition_row(view, partition));
    return rows.empty() ? "there are no partitions yet\n" : narrow_table(rows);
}

std::string partition_text(ViewSource const& source, std::string const& name)
{
    View const view{source};
    auto const partition = partition_named(view, name);
    if (!partition)
        return {};
    TextRows rows{{"", "role, epoch", "log start", "log end", "HW", "LSO"}};
    for (View::Replica const& replica : view.replicas(partition->topic, partition->index))
        rows.push_back(
            {view.broker(replica.broker).name,
             replica.running ? fmt::format("{}, {}", replica.is_leader ? "leader" : "follower",
                                           replica.leader_epoch)
                             : "down",
             offset_text(replica.log_start), offset_text(replica.log_end),
             offset_text(replica.high_watermark), offset_text(replica.last_stable_offset)});
    return narrow_table({partition_row(view, *partition)}) + narrow_table(rows);
}

// A scripted or external client supplies its values. Those of other workloads are filler.
bool has_supplied_value(View::Record const& record, kafka::Scenario const& scenario)
{
    auto const writer = std::ranges::find_if(scenario.workloads, [&](kafka::Workload const& each) {
        return record.id.starts_with(each.name + "[");
    });
    return scenario.has_external_workload() ||
           (writer != scenario.workloads.end() && writer->is_scripted);
}

std::string value_cell(std::optional<std::string> const& value)
{
    constexpr std::size_t most_bytes = 24;  // Leaves room for the other columns.
    if (!value)
        return "null";
    return fmt::format("{:?}{}", value->substr(0, most_bytes),
                       value->size() > most_bytes ? "..." : "");
}

// `which` is a partition, optionally followed by a broker and a first offset.
std::string records_text(ViewSource const& source, std::string const& which)
{
    constexpr std::size_t most = 20;
    View const view{source};
    auto const [name, rest] = first_word_and_rest(which);
    auto const partition = partition_named(view, name);
    if (!partition)
        return {};
    std::optional<int> broker = partition->leader;
    std::optional<std::uint64_t> from;
    std::istringstream words(rest);
    for (std::string word; words >> word;) {
        auto const named = std::ranges::find(partition->replicas, word,
                                             [&](int id) { return view.broker(id).name; });
        if (named != partition->replicas.end()) {
            broker = *named;
            continue;
        }
        from = whole_number(word);
        if (!from)
            throw usage_error(
                fmt::format("\"{}\" is neither a replica of {} nor an offset", word, name),
                fmt::format("`show {}` lists the replicas", name));
    }
    if (!broker)
        throw usage_error(name + " has no leader", "add a broker's name");
    std::vector<View::Replica> const replicas = view.replicas(partition->topic, partition->index);
    auto const replica = std::ranges::find(replicas, *broker, &View::Replica::broker);
    if (replica == replicas.end() || !replica->running)
        return fmt::format("{} has no running replica of {}\n", view.broker(*broker).name, name);
    std::vector<View::Record> const records =
        view.log(partition->topic, partition->index, broker,
                 static_cast<std::int64_t>(std::min<std::uint64_t>(from.value_or(0), INT64_MAX)));
    std::size_t const omitted = records.size() - std::min(records.size(), most);
    auto const shown = std::span{records}.subspan(from ? 0 : omitted, records.size() - omitted);
    TextRows rows{{"", "record", "epoch", "key", "value", "transaction"}};
    for (View::Record const& record : shown)
        rows.push_back(
            {std::to_string(record.offset), record.id, std::to_string(record.leader_epoch),
             record.key ? fmt::format("{:?}", *record.key) : "", value_cell(record.value),
             record.transaction == "none" ? "" : record.transaction});
    constexpr std::ptrdiff_t value_column = 4;
    if (std::ranges::none_of(shown, [&](View::Record const& record) {
            return has_supplied_value(record, source.cluster.scenario());
        }))
        for (std::vector<std::string>& row : rows)
            row.erase(row.begin() + value_column);
    return fmt::format("{} on {}, high watermark {}\n", name, view.broker(*broker).name,
                       offset_text(replica->high_watermark)) +
           (records.empty() ? "  no records\n" : narrow_table(rows)) +
           (omitted == 0 ? ""
                         : fmt::format("  {} not shown; add an offset to see others\n",
                                       counted(omitted, from ? "later record" : "earlier record")));
}

std::string groups_text(ViewSource const& source)
{
    View const view{source};
    std::string text;
    for (View::Group const& group : view.groups())
        text += fmt::format("  {}  {}, {} members, coordinated by {}\n", group.id, group.state,
                            group.members.size(), view.broker(*group.coordinator).name);
    return text.empty() ? "there are no groups\n" : text;
}

std::string group_text(ViewSource const& source, std::string const& name)
{
    View const view{source};
    std::vector<View::Group> const groups = view.groups();
    auto const group = std::ranges::find(groups, name, &View::Group::id);
    if (group == groups.end())
        return {};
    TextRows members;
    for (View::Member const& member : group->members)
        members.push_back({member.client_id,
                           member.partitions.empty()
                               ? "no assignment"
                               : fmt::format("assigned {}", fmt::join(member.partitions, ", "))});
    TextRows offsets;
    for (auto const& [partition, offset] : group->offsets)
        offsets.push_back({partition, fmt::format("committed {}", offset)});
    // Shorter names first, so that orders-2 precedes orders-10.
    std::ranges::stable_sort(offsets, {}, [](std::vector<std::string> const& row) {
        return std::pair{row[0].substr(0, row[0].rfind('-')), row[0].size()};
    });
    return fmt::format("group {} is {}, generation {}{}, coordinated by {}\n", name, group->state,
                       group->generation,
                       group->assignor.empty() ? "" : ", assignor " + group->assignor,
                       view.broker(*group->coordinator).name) +
           narrow_table(members) + narrow_table(offsets);
}

// An empty ID selects all.
std::string transactions_text(ViewSource const& source, std::string const& id)
{
    View const view{source};
    TextRows rows;
    for (View::Transaction const& each : view.transactions())
        if (id.empty() || each.id == id)
            rows.push_back(
                {each.id, each.state + (each.pending ? ", transition pending" : ""),
                 fmt::format("producer id {}, epoch {}", each.producer_id, each.producer_epoch),
                 "coordinated by " + view.broker(*each.coordinator).name,
                 each.partitions.empty()
                     ? ""
                     : fmt::format("partitions {}", fmt::join(each.partitions, ", "))});
    return rows.empty() && id.empty() ? "there are no transactional ids\n" : narrow_table(rows);
}

struct StateKind {
    std::string_view name;
    std::string (*all)(ViewSource const&);  // Null: `one` with an empty name.
    std::string (*one)(ViewSource const&, std::string const&);
};

constexpr std::array<StateKind, 11> state_kinds{{
    {"node", overview_text, process_text},
    {"partition", partitions_text, partition_text},
    {"segment", segment_counts_text, segments_text},
    {"group", groups_text, group_text},
    {"quorum", quorum_text, nullptr},
    {"transaction", nullptr, transactions_text},
    {"clients", clients_text, process_text},
    {"disks", disks_text, nullptr},
    {"violations", violations_text, nullptr},
    {"records", partitions_text, records_text},
    {"messages", nullptr, messages_text},
}};

UserError unknown_state(kafka::Cluster const& cluster, std::string const& what)
{
    std::vector<std::string_view> names = kinds_of_state();
    names.insert(names.begin(), "faults");
    std::string const kinds = kafka::quoted_list(names, "and");
    std::vector<std::string> const known = names_so_far(cluster);
    if (std::ranges::contains(known, what))
        return usage_error(fmt::format("\"{}\" has no state to show at this time", what));
    names.insert(names.end(), known.begin(), known.end());
    std::string const meant = kafka::did_you_mean(kafka::nearest_names(what, names));
    return usage_error(fmt::format("cannot show \"{}\"", what),
                       meant.empty()
                           ? fmt::format("choose {}, or a name such as broker-1 or orders-0", kinds)
                           : meant);
}

}  // namespace

std::vector<std::string_view> kinds_of_state()
{
    return state_kinds | std::views::transform(&StateKind::name) | std::ranges::to<std::vector>();
}

std::string state_text(SimulationState const& simulation, std::string const& what)
try {
    ViewSource const& source = simulation.view_source();
    auto const [word, name] = first_word_and_rest(what);
    if (!word.empty() && !std::ranges::contains(state_kinds, word, &StateKind::name))
        for (auto const named : {process_text, partition_text, group_text, transactions_text})
            if (std::string text = named(source, what); !text.empty())
                return text;
    for (StateKind const& kind : state_kinds) {
        // "partitions" and "p" both mean "partition".
        if (!kind.name.starts_with(word) && word != std::string{kind.name} + "s")
            continue;
        if (kind.all != nullptr && (name.empty() || kind.one == nullptr))
            return kind.all(source);
        std::string text = kind.one(source, name);
        if (text.empty())
            throw usage_error(fmt::format("{} \"{}\" does not exist at this time", kind.name, name),
                              fmt::format("`show {}` lists the names", kind.name));
        return text;
    }
    throw unknown_state(source.cluster, what);
} catch (SimulationError const& error) {
    throw usage_error(error.what());
}

std::string named_events_text(SimulationState const& simulation, std::size_t most,
                              kafka::Condition const* condition)
{
    kafka::Cluster const& cluster = simulation.cluster();
    auto const is_wanted = [&](kafka::Observation const& observation, kafka::EventRow const& row) {
        return condition == nullptr ||
               std::ranges::any_of(
                   kafka::condition_leaves(*condition), [&](kafka::Condition const* leaf) {
                       auto const* const event = std::get_if<kafka::EventCondition>(&leaf->is);
                       return event != nullptr && event->event == row.name &&
                              kafka::EventMatcher{*event}.matches(observation, cluster.names());
                   });
    };
    std::string text;
    std::size_t count = 0;
    for (auto const& [observation, row] :
         std::views::cartesian_product(simulation.last_observations(), kafka::event_rows())) {
        if (!row.occurs_in(observation) || !is_wanted(observation, row) || ++count > most)
            continue;
        std::vector<std::string> fields;
        for (kafka::EventField const& field : row.fields)
            if (field.values != nullptr)
                fields.push_back(
                    fmt::format("{} {}", field.name,
                                fmt::join(field.values(observation, cluster.names()), " ")));
        text += sim::one_line(fmt::format("      -> {}: {}", row.name, fmt::join(fields, ", ")));
        text += '\n';
    }
    return count > most ? text + fmt::format("      -> and {} more\n", count - most) : text;
}

std::string violation_text(kafka::check::Violation const& violation)
{
    std::string text = fmt::format("{}{}\n    {}\n", violation.name,
                                   extent_text(violation.count, violation.unit), violation.what);
    for (std::string const& fact : violation.because)
        text += fmt::format("      {}\n", fact);
    if (auto const decisive = violation.decisive())
        text += fmt::format("    decided at {} by event #{}\n", sim::to_string(decisive->time),
                            decisive->event);
    return text;
}

}  // namespace odradek::cli
