// `odradek kafka-consumer-groups --list | --describe --run DIR`: what Kafka's own
// kafka-consumer-groups.sh would print at a moment of a run, to the character. Facts from Kafka's
// ConsumerGroupCommand.
#include <algorithm>
#include <cstdio>
#include <map>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/config/values.h"
#include "model/base/text/name_pattern.h"
#include "sim/trace/one_line.h"
#include "tools/cli/commands/kafka/consumer_groups_arguments.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

using kafka::GroupState;
using Json = nlohmann::ordered_json;

constexpr std::string_view missing = "-";

struct Row {
    std::string topic;
    std::int32_t partition{0};
    std::optional<std::int64_t> offset;
    std::optional<std::int32_t> leader_epoch;
    std::optional<std::int64_t> log_end;
    DescribedMember const* member{nullptr};

    std::optional<std::int64_t> lag() const
    {
        return offset && log_end ? std::optional(*log_end - *offset) : std::nullopt;
    }
};

template <class Number>
std::string text_of(std::optional<Number> number)
{
    return number ? std::to_string(*number) : std::string(missing);
}

// What is committed, and what is assigned; by topic and partition.
std::vector<Row> rows_of(ClusterView const& cluster, std::string const& group,
                         DescribedGroup const& found)
{
    std::map<kafka::GroupPartition, Row> rows;
    auto const row = [&rows](std::string const& topic, std::int32_t partition) -> Row& {
        Row& one = rows[{topic, partition}];
        one.topic = topic;
        one.partition = partition;
        return one;
    };
    if (auto const* offsets = found.offsets->of(group))
        for (auto const& [partition, committed] : *offsets) {
            Row& one = row(partition.topic, partition.partition);
            one.offset = committed.is.offset.value;
            if (committed.is.leader_epoch != kafka::no_epoch)
                one.leader_epoch = committed.is.leader_epoch.value;
        }
    for (DescribedMember const& member : found.members)
        for (kafka::TopicPartition const assigned : member.assignment)
            if (auto const topic = cluster.image().topic(assigned.topic))
                row(std::string(topic->name()), assigned.partition).member = &member;
    std::vector<Row> list;
    for (auto& [key, one] : rows) {
        if (auto const topic = cluster.image().topic(std::string_view(one.topic)))
            one.log_end = cluster.end_of({topic->id(), one.partition});
        list.push_back(one);
    }
    return list;
}

// ConsumerGroupCommand.shouldPrintMemberState: what is said of a group without members or in
// between, and whether anything is left to print.
bool announce(std::string const& id, DescribedGroup const& found, std::size_t rows)
{
    switch (found.state) {
    case GroupState::dead:
        fmt::print("\nError: Consumer group '{}' does not exist.\n", sim::one_line(id));
        return false;
    case GroupState::empty:
        fmt::print(stderr, "\nConsumer group '{}' has no active members.\n", sim::one_line(id));
        break;
    case GroupState::preparing_rebalance:
    case GroupState::completing_rebalance:
    case GroupState::assigning:
    case GroupState::reconciling:
        fmt::print(stderr, "\nWarning: Consumer group '{}' is rebalancing.\n", sim::one_line(id));
        break;
    case GroupState::stable:
        break;
    }
    return rows > 0;
}

void print_offsets(ClusterView const& cluster, std::string const& id, DescribedGroup const& found,
                   bool verbose)
{
    std::vector<Row> const rows = rows_of(cluster, id, found);
    if (!announce(id, found, rows.size()))
        return;
    std::size_t group_width = std::max<std::size_t>(15, id.size());
    std::size_t topic_width = 15;
    std::size_t member_width = 15;
    std::size_t host_width = 15;
    for (Row const& row : rows) {
        topic_width = std::max(topic_width, row.topic.size());
        if (row.member != nullptr) {
            member_width = std::max(member_width, row.member->id.size());
            host_width = std::max(host_width, row.member->host.size());
        }
    }
    auto const print = [&](std::string_view group, std::string_view topic,
                           std::string_view partition, std::string_view epoch,
                           std::string_view offset, std::string_view end, std::string_view lag,
                           std::string_view member, std::string_view host,
                           std::string_view client) {
        fmt::print("\n{:<{}} {:<{}} {:<10} ", group, group_width, topic, topic_width, partition);
        if (verbose)
            fmt::print("{:<15} ", epoch);
        fmt::print("{:<15} {:<15} {:<15} {:<{}} {:<{}} {}", offset, end, lag,
                   sim::one_line(std::string{member}), member_width, host, host_width,
                   sim::one_line(std::string{client}));
    };
    print("GROUP", "TOPIC", "PARTITION", "LEADER-EPOCH", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG",
          "CONSUMER-ID", "HOST", "CLIENT-ID");
    for (Row const& row : rows)
        print(sim::one_line(id), row.topic, std::to_string(row.partition),
              text_of(row.leader_epoch), text_of(row.offset), text_of(row.log_end),
              text_of(row.lag()),
              row.member == nullptr ? missing : std::string_view(row.member->id),
              row.member == nullptr ? missing : std::string_view(row.member->host),
              row.member == nullptr ? missing : std::string_view(row.member->client_id));
    fmt::print("\n");
}

// Partitions by topic: "orders:0,1;payments:3", before 4.0 "(0,1), (3)".
std::string assignment_text(ClusterView const& cluster,
                            std::vector<kafka::TopicPartition> const& assignment)
{
    if (assignment.empty())
        return std::string(missing);
    bool const named = cluster.scenario().run.kafka >= kafka::KafkaVersion{4, 0};
    std::map<kafka::TopicId, std::vector<std::string>> topics;
    for (kafka::TopicPartition const partition : assignment)
        topics[partition.topic].push_back(std::to_string(partition.partition));
    std::vector<std::string> lists;
    for (auto& [id, partitions] : topics) {
        std::sort(partitions.begin(), partitions.end());  // As text, in Kafka too.
        auto const topic = cluster.image().topic(id);
        std::string const list = fmt::format("{}", fmt::join(partitions, ","));
        lists.push_back(named ? fmt::format("{}:{}", topic ? topic->name() : "?", list)
                              : fmt::format("({})", list));
    }
    std::sort(lists.begin(), lists.end());
    return fmt::format("{}", fmt::join(lists, named ? ";" : ", "));
}

std::string text_of(std::optional<bool> is)
{
    return is ? std::string(*is ? "true" : "false") : std::string(missing);
}

// ConsumerGroupCommand.printMembers: since 4.0 each has an epoch and a target in place of its
// assignment alone.
void print_members(ClusterView const& cluster, std::string const& id, DescribedGroup const& found,
                   bool verbose)
{
    announce(id, found, found.members.size());
    bool const epochs = cluster.scenario().run.kafka >= kafka::KafkaVersion{4, 0};
    std::size_t group_width = 15;
    std::size_t member_width = 15;
    std::size_t instance_width = 17;
    std::size_t host_width = 15;
    std::size_t client_width = 15;
    std::size_t has_width = 20;
    std::size_t target_width = 20;
    bool instances = false;
    std::size_t upgraded = 0;
    for (DescribedMember const& member : found.members) {
        group_width = std::max(group_width, id.size());
        member_width = std::max(member_width, member.id.size());
        instance_width = std::max(instance_width, member.instance.size());
        host_width = std::max(host_width, member.host.size());
        client_width = std::max(client_width, member.client_id.size());
        has_width = std::max(has_width, assignment_text(cluster, member.assignment).size());
        target_width = std::max(target_width, assignment_text(cluster, member.target).size());
        instances |= !member.instance.empty();
        upgraded += member.upgraded.value_or(false) ? 1 : 0;
    }
    bool const mixed = !found.classic() && upgraded != 0 && upgraded != found.members.size();
    auto const print = [&](std::string_view group, std::string_view member,
                           std::string_view instance, std::string_view host,
                           std::string_view client, std::string_view count) {
        fmt::print("{:<{}} {:<{}} ", group, group_width, member, member_width);
        if (instances)
            fmt::print("{:<{}} ", instance, instance_width);
        fmt::print("{:<{}} {:<{}} {:<15} ", host, host_width, client, client_width, count);
    };
    auto const print_more = [&](std::string_view epoch, std::string_view has,
                                std::string_view target_epoch, std::string_view target,
                                std::string_view speaks) {
        if (verbose && !epochs)
            fmt::print("{}", has);
        else if (verbose)
            fmt::print("{:<15} {:<{}} {:<15} {:<{}}{}{}", epoch, has, has_width, target_epoch,
                       target, target_width, mixed ? " " : "", mixed ? speaks : "");
        fmt::print("\n");
    };
    fmt::print("\n");
    print("GROUP", "CONSUMER-ID", "GROUP-INSTANCE-ID", "HOST", "CLIENT-ID", "#PARTITIONS");
    print_more("CURRENT-EPOCH", epochs ? "CURRENT-ASSIGNMENT" : "ASSIGNMENT", "TARGET-EPOCH",
               "TARGET-ASSIGNMENT", "UPGRADED");
    for (DescribedMember const& member : found.members) {
        print(sim::one_line(id), sim::one_line(member.id), sim::one_line(member.instance),
              member.host, sim::one_line(member.client_id),
              std::to_string(member.assignment.size()));
        print_more(text_of(member.epoch), assignment_text(cluster, member.assignment),
                   text_of(found.assignment_epoch), assignment_text(cluster, member.target),
                   text_of(member.upgraded));
    }
}

void print_state(ClusterView const& cluster, std::string const& id, DescribedGroup const& found,
                 bool verbose)
{
    if (!announce(id, found, 1))
        return;
    bool const epochs = cluster.scenario().run.kafka >= kafka::KafkaVersion{4, 0};
    kafka::BrokerId const broker = found.coordinator;
    std::string const coordinator = fmt::format("broker-{}:9092  ({})", broker.value, broker.value);
    std::size_t const where_width = std::max<std::size_t>(25, coordinator.size());
    std::size_t const group_width = epochs ? std::max<std::size_t>(15, id.size()) : where_width;
    auto const print = [&](std::string_view group, std::string_view where,
                           std::string_view assignor, std::string_view state,
                           std::string_view group_epoch, std::string_view assignment_epoch,
                           std::string_view members) {
        fmt::print("\n{:<{}} {:<{}} {:<20} {:<{}} ", group, group_width, where, where_width,
                   assignor, state, epochs ? 20 : 15);
        if (verbose && epochs)
            fmt::print("{:<15} {:<25} ", group_epoch, assignment_epoch);
        fmt::print("{}", members);
    };
    print("GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "GROUP-EPOCH",
          "TARGET-ASSIGNMENT-EPOCH", "#MEMBERS");
    print(sim::one_line(id), coordinator,
          found.assignor.empty() && epochs ? std::string{missing} : sim::one_line(found.assignor),
          name_of(found.state), text_of(found.group_epoch), text_of(found.assignment_epoch),
          std::to_string(found.members.size()));
    fmt::print("\n");
}

Json json_of(ClusterView const& cluster, std::string const& id, DescribedGroup const& found)
{
    Json json{{"group", id},
              {"type", found.classic() ? "Classic" : "Consumer"},
              {"state", name_of(found.state)},
              {"coordinator", found.coordinator.value},
              {"generation", found.generation},
              {"assignmentStrategy", found.assignor},
              {"members", Json::array()},
              {"offsets", Json::array()}};
    for (DescribedMember const& member : found.members) {
        Json& one = json["members"].emplace_back(Json{{"consumerId", member.id},
                                                      {"groupInstanceId", member.instance},
                                                      {"host", member.host},
                                                      {"clientId", member.client_id},
                                                      {"partitions", member.assignment.size()}});
        if (member.epoch)
            one["epoch"] = *member.epoch;
    }
    for (Row const& row : rows_of(cluster, id, found))
        json["offsets"].push_back(
            {{"topic", row.topic},
             {"partition", row.partition},
             {"currentOffset", row.offset ? Json(*row.offset) : Json()},
             {"logEndOffset", row.log_end ? Json(*row.log_end) : Json()},
             {"lag", row.lag() ? Json(*row.lag()) : Json()},
             {"consumerId", row.member != nullptr ? Json(row.member->id) : Json()}});
    return json;
}

bool wants_state(ConsumerGroupsArguments const& arguments) { return !arguments.states.empty(); }

// Kafka's names in any case, with commas between; empty: all.
std::vector<GroupState> states_of(ConsumerGroupsArguments const& arguments)
{
    std::vector<GroupState> wanted;
    std::string const text = arguments.states.empty() ? std::string{} : arguments.states.front();
    for (std::string_view const name : kafka::split(text, ',')) {
        if (name.empty())
            continue;
        bool found = false;
        for (int i = 0; i <= static_cast<int>(GroupState::reconciling); ++i) {
            auto const state = static_cast<GroupState>(i);
            if (kafka::lower(kafka::name_of(state)) != kafka::lower(name))
                continue;
            wanted.push_back(state);
            found = true;
        }
        if (!found)
            throw usage_error(
                fmt::format("Invalid state list '{}'", text),
                "valid states are: Empty, PreparingRebalance, CompletingRebalance, Stable, Dead, "
                "Assigning, Reconciling");
    }
    return wanted;
}

void check_words(ConsumerGroupsArguments const& arguments)
{
    if (arguments.describe == arguments.list)
        throw usage_error("kafka-consumer-groups needs one of --list, --describe, --delete, "
                          "--reset-offsets and --delete-offsets");
    if (arguments.describe && arguments.groups.empty() && !arguments.all_groups)
        throw usage_error("--describe needs --group or --all-groups");
    if (arguments.list && (!arguments.groups.empty() || arguments.members || arguments.offsets))
        throw usage_error("--group, --members and --offsets require --describe");
    if (arguments.describe && (arguments.type || !states_of(arguments).empty()))
        throw usage_error("--type and --state with a list of states require --list");
    if (static_cast<int>(arguments.members) + static_cast<int>(wants_state(arguments)) +
            static_cast<int>(arguments.offsets) >
        1)
        throw usage_error("--offsets, --members and --state are mutually exclusive");
}

// ConsumerGroupCommand.printGroupInfo.
std::string list_text(std::map<std::string, DescribedGroup> const& groups,
                      ConsumerGroupsArguments const& arguments)
{
    std::vector<GroupState> const wanted = states_of(arguments);
    bool const state = wants_state(arguments);
    std::size_t width = 15;
    for (auto const& [id, found] : groups)
        width = std::max(width, id.size());
    std::string text;
    auto const line = [&](std::string_view name, std::string_view type, std::string_view is) {
        if (!arguments.type && !state) {
            text += fmt::format("{}\n", name);
            return;
        }
        text += fmt::format("{:<{}}", name, width + 10);
        if (arguments.type)
            text += fmt::format(" {:<20}", type);
        if (state)
            text += fmt::format(" {:<20}", is);
        text += "\n";
    };
    if (arguments.type || state)
        line("GROUP", "TYPE", "STATE");
    for (auto const& [id, found] : groups) {
        GroupState const is = found.state;
        if (wanted.empty() || std::ranges::contains(wanted, is))
            line(sim::one_line(id), found.classic() ? "Classic" : "Consumer", kafka::name_of(is));
    }
    return text;
}

}  // namespace

static ExitCode kafka_consumer_groups(ConsumerGroupsArguments const& arguments)
{
    if (!arguments.regex_to_validate.empty()) {
        kafka::NamePattern const regex(arguments.regex_to_validate);
        fmt::print("The regular expression `{}` is {}.\n", arguments.regex_to_validate,
                   regex.problem().empty() ? "valid" : "invalid: " + regex.problem());
        return ExitCode::held;
    }
    if (arguments.reset_offsets || arguments.delete_groups || arguments.delete_offsets)
        return change_consumer_groups(arguments);
    check_words(arguments);
    SavedCluster const opened = open_saved_run(arguments, "kafka-consumer-groups");
    ClusterView const cluster = opened.view();
    std::map<std::string, DescribedGroup> const groups = cluster.groups();
    bool const json = is_json(arguments.format);
    if (arguments.list) {
        Json names = Json::array();
        for (auto const& [id, found] : groups)
            names.push_back(id);
        fmt::print("{}",
                   json ? dump({{"schema", "odradek/kafka-consumer-groups/1"}, {"groups", names}})
                        : list_text(groups, arguments));
        return ExitCode::held;
    }
    // Since 4.0 a coordinator says that there is no such group, and the tool gives up.
    if (!json && !arguments.all_groups && opened.version() >= kafka::KafkaVersion{4, 0})
        for (std::string const& group : arguments.groups) {
            auto const found = groups.find(group);
            if (found != groups.end() && found->second.state != GroupState::dead)
                continue;
            fmt::print("\nError: Executing consumer group command failed due to {}\n",
                       exception_text(kafka::Error::group_id_not_found,
                                      fmt::format("Group {} not found.", group)));
            return ExitCode::held;
        }
    Json list = Json::array();
    for (auto const& [id, found] : groups) {
        if (!arguments.all_groups && !std::ranges::contains(arguments.groups, id))
            continue;
        if (json)
            list.push_back(json_of(cluster, id, found));
        else if (arguments.members)
            print_members(cluster, id, found, arguments.verbose);
        else if (wants_state(arguments))
            print_state(cluster, id, found, arguments.verbose);
        else
            print_offsets(cluster, id, found, arguments.verbose);
    }
    if (json)
        fmt::print("{}", dump({{"schema", "odradek/kafka-consumer-groups/1"}, {"groups", list}}));
    else if (!arguments.all_groups)
        for (std::string const& group : arguments.groups)
            if (groups.count(group) == 0)
                fmt::print("\nError: Consumer group '{}' does not exist.\n", group);
    return ExitCode::held;
}

static void kafka_consumer_groups_options(Options& options, ConsumerGroupsArguments& a)
{
    options.flag("--list", a.list, "List the consumer groups.");
    options.value("--validate-regex", a.regex_to_validate, "REGEX",
                  "Check whether a regular expression is valid for a subscription.");
    options.value("--timeout", a.timeout, "MS", "Ignored; accepted for compatibility with Kafka.");
    options.flag("--describe", a.describe, "Show a group's offsets and lag for each partition.");
    options.value("--group", a.groups, "NAME", "Select a consumer group. May be repeated.");
    options.flag("--all-groups", a.all_groups, "Select all consumer groups.");
    options.flag("--offsets", a.offsets, "With --describe, show offsets and lag (the default).");
    options.flag("--members", a.members, "With --describe, show the group's members.");
    // A flag that may be told states: Kafka's own option is both.
    options.optional_value(
        "--state", a.states, "[STATES]",
        "With --describe, show the coordinator, assignor and state. With --list, show each group's "
        "state, or list only groups in the given states.");
    options.flag("--type", a.type, "With --list, show each group's protocol type.");
    options.flag("--verbose", a.verbose, "Also show leader epochs or member assignments.");
    options.flag("--delete", a.delete_groups, "Simulate deleting the selected groups.");
    options.flag("--delete-offsets", a.delete_offsets,
                 "Simulate deleting a group's committed offsets for --topic.");
    options.flag("--reset-offsets", a.reset_offsets,
                 "Simulate resetting the offsets of an inactive group.");
    options.value(
        "--topic", a.group_topics, "TOPIC[:0,1]",
        "Select the topic, and optionally the partitions, whose offsets are reset or deleted.");
    options.flag("--all-topics", a.all_topics,
                 "Reset all topics for which the group has committed offsets.");
    options.flag("--to-earliest", a.to_earliest, "Reset to the earliest offset.");
    options.flag("--to-latest", a.to_latest, "Reset to the latest offset.");
    options.flag("--to-current", a.to_current, "Reset to the current offset.");
    options.value("--to-offset", a.to_offset, "N", "Reset to this offset.");
    options.value("--to-datetime", a.to_datetime, "YYYY-MM-DDTHH:mm:SS.sss",
                  "Reset to the first record at or after this time. A run starts at "
                  "2024-01-01T00:00:00.000.");
    options.value("--by-duration", a.by_duration, "PnDTnHnMnS",
                  "Reset to the offset at the current time minus this duration.");
    options.value("--shift-by", a.shift_by, "N",
                  "Shift the current offset by N, which may be negative.");
    options.value("--from-file", a.from_file, "FILE",
                  "Reset to the offsets in a CSV file with lines topic,partition,offset "
                  "(group,topic,partition,offset for several groups).");
    options.flag("--dry-run", a.dry_run,
                 "Show the new offsets without committing them (the default).");
    options.flag("--execute", a.execute,
                 "Simulate committing the new offsets. The saved run is not modified.");
    options.flag("--export", a.export_offsets, "Print CSV for --from-file instead of a table.");
    add_run_folder(options, a);
}

Subcommand kafka_consumer_groups_verb()
{
    return {kafka_consumer_groups_options, kafka_consumer_groups,
            "Examples:\n"
            "  odradek kafka-consumer-groups --list --run out/x/latest\n"
            "  odradek kafka-consumer-groups --describe --group billing --run out/x/latest "
            "--at 30s\n"
            "  odradek kafka-consumer-groups --reset-offsets --group billing --all-topics "
            "--shift-by -10 --run out/x/latest\n"};
}

}  // namespace odradek::cli
