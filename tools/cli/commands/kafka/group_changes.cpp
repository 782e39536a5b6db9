// `odradek kafka-consumer-groups --reset-offsets | --delete | --delete-offsets --run DIR --at
// TIME`: what would come of it if an operator did this at a moment of a run. The run is repeated up
// to there, the coordinator is asked, and it goes on until it has answered; the folder stays as it
// is. Facts from Kafka's ConsumerGroupCommand.
#include <algorithm>
#include <cstdio>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/config/values.h"
#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/text/datetime.h"
#include "model/client/admin/group_reset.h"
#include "tools/cli/commands/kafka/consumer_groups_arguments.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/csv_line.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

using kafka::AdminResult;
using kafka::Cluster;
using kafka::Error;
using kafka::GroupReset;
using kafka::NewOffsets;
using Json = nlohmann::ordered_json;
using Partitions = std::vector<GroupReset::Partition>;

constexpr std::string_view schema_of_answers = "odradek/kafka-consumer-groups/1";

std::int64_t number_of(std::string_view option, std::string const& text)
{
    auto const number = kafka::to_number(text);
    if (!number)
        throw usage_error(fmt::format("{} \"{}\" is not an integer", option, text));
    return *number;
}

// Of a UserError: what Kafka's tool says on stdout, and ends with 0.
constexpr std::string_view kafkas_own = "kafka";

// "orders" or "orders:0,2"; what the cluster does not know is told as Kafka's tool does.
Partitions partitions_of(Cluster const& cluster, std::vector<std::string> const& topics)
{
    Partitions partitions;
    for (std::string const& text : topics) {
        std::vector<std::string_view> const parts = kafka::split(text, ':');
        auto const topic = cluster.image().topic(parts.front());
        if (!topic)
            throw UserError{ExitCode::violated, std::string(kafkas_own),
                            exception_message(Error::unknown_topic_or_partition)};
        std::vector<std::int32_t> numbers;
        if (parts.size() > 1)
            for (std::string_view const number : kafka::split(parts[1], ','))
                numbers.push_back(
                    static_cast<std::int32_t>(number_of("--topic", std::string(number))));
        else
            for (std::int32_t p = 0; p < topic->partition_count(); ++p)
                numbers.push_back(p);
        for (std::int32_t const number : numbers)
            partitions.push_back({std::string(topic->name()), {topic->id(), number}});
    }
    return partitions;
}

// Groups of a cluster, as its coordinators list them.
std::vector<std::string> all_groups(Cluster& cluster)
{
    std::vector<std::string> groups;
    for (kafka::BrokerAnswer const& answer : list_groups(cluster))
        for (kafka::ListedGroup const& group : answer.groups)
            if (!group.is_share_group())
                groups.push_back(group.group);
    std::sort(groups.begin(), groups.end());
    return groups;
}

std::vector<std::string> groups_of(Cluster& cluster, ConsumerGroupsArguments const& arguments)
{
    return arguments.all_groups ? all_groups(cluster) : arguments.groups;
}

std::string quoted(std::vector<std::string> const& names)
{
    return fmt::format("'{}'", fmt::join(names, ", "));
}

// -- Resetting offsets --------------------------------------------------------------------------

NewOffsets new_offsets(ConsumerGroupsArguments const& a)
{
    using Kind = NewOffsets::Kind;
    std::vector<NewOffsets> given;
    if (a.to_earliest)
        given.push_back({Kind::earliest, 0});
    if (a.to_latest)
        given.push_back({Kind::latest, 0});
    if (a.to_current)
        given.push_back({Kind::current, 0});
    if (!a.to_offset.empty())
        given.push_back({Kind::offset, number_of("--to-offset", a.to_offset)});
    if (!a.shift_by.empty())
        given.push_back({Kind::shift_by, number_of("--shift-by", a.shift_by)});
    if (!a.to_datetime.empty()) {
        auto const ms = kafka::datetime_ms(a.to_datetime);
        if (!ms)
            throw usage_error(
                fmt::format("--to-datetime \"{}\" is not a valid date and time", a.to_datetime),
                "use the format 2024-01-01T00:00:00.000, which is the start time of every run");
        given.push_back({Kind::time, *ms});
    }
    if (!a.by_duration.empty()) {
        auto const ago = kafka::to_iso_duration(a.by_duration);
        if (!ago)
            throw usage_error(
                fmt::format("--by-duration \"{}\" is not an ISO 8601 duration", a.by_duration),
                "for example, PT1H30M or PT5S");
        given.push_back({Kind::ago, ago->ns / 1'000'000});
    }
    if (given.size() + (a.from_file.empty() ? 0 : 1) != 1)
        throw usage_error("--reset-offsets needs one of --to-earliest, --to-latest, --to-current, "
                          "--to-offset, --to-datetime, --by-duration, --shift-by and --from-file");
    return given.empty() ? NewOffsets{} : given.front();
}

// Lines "topic,partition,offset", or with the group in front, as --export writes them. Of one group
// the first line tells which of the two it is.
std::map<std::string, Partitions> planned_offsets(Cluster const& cluster,
                                                  ConsumerGroupsArguments const& arguments)
{
    std::map<std::string, Partitions> plan;
    std::optional<bool> without_group;
    std::string const text = read_text_file(arguments.from_file);
    for (std::string_view const line : kafka::split(text, '\n')) {
        std::vector<std::string> parts = csv_fields(line);
        if (parts.empty())
            continue;
        if (!without_group)
            without_group = arguments.groups.size() == 1 && parts.size() != 4;
        if (*without_group)
            parts.insert(parts.begin(), arguments.groups.front());
        auto const partition = parts.size() == 4 ? kafka::to_number(parts[2]) : std::nullopt;
        auto const offset = parts.size() == 4 ? kafka::to_number(parts[3]) : std::nullopt;
        if (!partition || !offset)
            throw UserError{ExitCode::invalid, arguments.from_file,
                            fmt::format("cannot read \"{}\"", line),
                            *without_group ? "each line must be topic,partition,offset"
                                           : "each line must be group,topic,partition,offset"};
        Partitions const one = partitions_of(cluster, {fmt::format("{}:{}", parts[1], *partition)});
        plan[parts[0]].push_back(one.front());
        plan[parts[0]].back().offset = *offset;
    }
    return plan;
}

GroupReset reset_group(Cluster& cluster, GroupReset reset)
{
    auto const name_of = [](void const* of, kafka::TopicId id) {
        auto const topic = static_cast<Cluster const*>(of)->image().topic(id);
        return topic ? std::string(topic->name()) : topic_id_text(id);
    };
    while (auto request = reset.next())
        reset.take(answer_of(cluster, std::move(*request)), name_of, &cluster);
    return reset;
}

Json to_json(GroupReset const& reset)
{
    Json json{{"group", reset.group()},
              {"refusal", reset.refusal().empty() ? Json() : Json(reset.refusal())},
              {"partitions", Json::array()}};
    for (GroupReset::Partition const& one : reset.partitions())
        json["partitions"].push_back({{"topic", one.topic},
                                      {"partition", one.id.partition},
                                      {"newOffset", one.offset.value_or(-1)}});
    return json;
}

// ConsumerGroupCommand.exportOffsetsToCsv, printOffsetsToReset.
void print(std::vector<GroupReset> const& resets, ConsumerGroupsArguments const& arguments)
{
    for (GroupReset const& reset : resets) {
        for (std::string const& warning : reset.warnings())
            fmt::print("\n{}\n", warning);
        if (!reset.refusal().empty())
            fmt::print("\nError: {}\n", reset.refusal());
    }
    bool const one_group = arguments.groups.size() == 1;
    auto const row = [](std::string_view group, std::string_view topic, std::string_view partition,
                        std::string_view offset) {
        fmt::print("\n{:<30} {:<30} {:<10} {:<15}", group, topic, partition, offset);
    };
    if (!arguments.export_offsets && !resets.empty())
        row("GROUP", "TOPIC", "PARTITION", "NEW-OFFSET");
    for (GroupReset const& reset : resets)
        for (GroupReset::Partition const& one : reset.partitions()) {
            std::int64_t const offset = one.offset.value_or(-1);
            if (arguments.export_offsets)
                fmt::print("{}{},{},{}\n", one_group ? "" : reset.group() + ",", one.topic,
                           one.id.partition, offset);
            else
                row(reset.group(), one.topic, std::to_string(one.id.partition),
                    std::to_string(offset));
        }
    fmt::print("\n");
}

ExitCode reset_offsets(ConsumerGroupsArguments const& arguments)
{
    if (arguments.execute && arguments.dry_run)
        throw usage_error("--dry-run and --execute are mutually exclusive");
    if (arguments.groups.empty() && !arguments.all_groups)
        throw usage_error("--reset-offsets needs --group or --all-groups");
    NewOffsets const to = new_offsets(arguments);
    bool const by_file = !arguments.from_file.empty();
    if (!by_file && arguments.all_topics == !arguments.group_topics.empty())
        throw usage_error("One of the reset scopes should be defined: --all-topics, --topic");
    SavedCluster const opened = replay_to_change(arguments, "kafka-consumer-groups");
    Cluster& cluster = *opened.cluster;
    std::int64_t const now_ms = cluster.scenario().start_date().ms() + cluster.now().ms();
    std::map<std::string, Partitions> plan;
    if (by_file)
        plan = planned_offsets(cluster, arguments);
    else
        for (std::string const& group : groups_of(cluster, arguments))
            plan[group] = partitions_of(cluster, arguments.group_topics);
    std::vector<GroupReset> resets;
    for (auto& [group, partitions] : plan)
        resets.push_back(reset_group(
            cluster, GroupReset(group, to, std::move(partitions), arguments.execute, now_ms)));
    if (!is_json(arguments.format)) {
        print(resets, arguments);
        if (arguments.execute)
            say_unchanged("reset-offsets");
        return ExitCode::held;
    }
    Json list = Json::array();
    for (GroupReset const& reset : resets)
        list.push_back(to_json(reset));
    fmt::print(
        "{}",
        dump({{"schema", schema_of_answers}, {"executed", arguments.execute}, {"resets", list}}));
    return ExitCode::held;
}

// -- Deleting -----------------------------------------------------------------------------------

ExitCode delete_groups(ConsumerGroupsArguments const& arguments)
{
    if (arguments.groups.empty() && !arguments.all_groups)
        throw usage_error("--delete needs --group or --all-groups");
    SavedCluster const opened = replay_to_change(arguments, "kafka-consumer-groups");
    Cluster& cluster = *opened.cluster;
    std::vector<std::string> deleted;
    std::map<std::string, Error> failed;
    Json list = Json::array();
    for (std::string const& group : groups_of(cluster, arguments)) {
        Error const error =
            answer_of(cluster, kafka::GroupOrder{group, kafka::DeleteGroupsRequest{group}}).error;
        if (error == Error::none)
            deleted.push_back(group);
        else
            failed[group] = error;
        list.push_back({{"group", group}, {"error", to_string(error)}});
    }
    if (is_json(arguments.format)) {
        fmt::print("{}", dump({{"schema", schema_of_answers}, {"deleted", list}}));
        return ExitCode::held;
    }
    if (failed.empty()) {
        fmt::print("Deletion of requested consumer groups ({}) was successful.\n", quoted(deleted));
        say_unchanged("delete-group");
        return ExitCode::held;
    }
    fmt::print("\nError: Deletion of some consumer groups failed:\n");
    for (auto const& [group, error] : failed)
        fmt::print("* Group '{}' could not be deleted due to: {}{}\n", group,
                   opened.version() < kafka::KafkaVersion{4, 0}
                       ? "java.util.concurrent.ExecutionException: "
                       : "",
                   exception_text(error));
    if (!deleted.empty())
        fmt::print("\nThese consumer groups were deleted successfully: {}\n", quoted(deleted));
    return ExitCode::held;
}

// What ConsumerGroupCommand.deleteOffsets says of the whole request; since 4.1 in other words.
std::string verdict(Error error, std::string const& group, ConsumerGroupsArguments const& arguments,
                    bool newer)
{
    switch (error) {
    case Error::none:
        return newer ? fmt::format("Request succeeded for deleting offsets from group {}.", group)
                     : fmt::format("Request succeed for deleting offsets with topic {} group {}",
                                   fmt::join(arguments.group_topics, ", "), group);
    case Error::invalid_group_id:
    case Error::group_id_not_found:
    case Error::non_empty_group:
        if (newer)
            return "\nError: " + exception_message(error);
        return error == Error::invalid_group_id ? fmt::format("\nError: '{}' is not valid.", group)
               : error == Error::group_id_not_found
                   ? fmt::format("\nError: '{}' does not exist.", group)
                   : fmt::format("\nError: Deleting offsets of a consumer group '{}' is forbidden "
                                 "if the group is not empty.",
                                 group);
    case Error::group_subscribed_to_topic:
    case Error::unknown_topic_or_partition:
        return newer ? "\nError: Encountered some partition-level error, see the follow-up details."
                     : "\nError: Encounter some partition level error, see the follow-up details:";
    default:
        return fmt::format("\nError: Encounter{} some unknown error: {}", newer ? "ed" : "",
                           to_string(error));
    }
}

// What became of one partition; -1: of a topic that there is none of.
struct DeletedOffset {
    std::string topic;
    std::int32_t partition{-1};
    Error error{Error::none};
};

std::string deletion_table(std::vector<DeletedOffset> const& offsets, bool newer)
{
    std::size_t topic = newer ? 15 : 30;
    for (DeletedOffset const& one : offsets)
        topic = std::max(topic, newer ? one.topic.size() : 0);
    std::size_t const partition = newer ? 10 : 15;
    std::string text =
        fmt::format("\n{:<{}} {:<{}} {:<15}", "TOPIC", topic, "PARTITION", partition, "STATUS");
    for (DeletedOffset const& one : offsets)
        text += fmt::format("\n{:<{}} {:<{}} {:<15}", one.topic, topic,
                            one.partition < 0 ? "-" : std::to_string(one.partition), partition,
                            one.error == Error::none
                                ? "Successful"
                                : (newer ? "Error: " : "Error: :") + exception_text(one.error));
    return text;
}

ExitCode delete_offsets(ConsumerGroupsArguments const& arguments)
{
    if (arguments.groups.size() != 1 || arguments.group_topics.empty())
        throw usage_error("--delete-offsets needs --group and --topic");
    std::string const& group = arguments.groups.front();
    SavedCluster const opened = replay_to_change(arguments, "kafka-consumer-groups");
    Cluster& cluster = *opened.cluster;
    bool const newer = opened.version() >= kafka::KafkaVersion{4, 1};
    std::vector<std::string> known;
    std::vector<DeletedOffset> offsets;
    for (std::string const& text : arguments.group_topics) {
        std::string const topic = text.substr(0, text.find(':'));
        if (newer && !cluster.image().topic(std::string_view(topic)))
            offsets.push_back({topic, -1, Error::unknown_topic_or_partition});
        else
            known.push_back(text);
    }
    Partitions const partitions = partitions_of(cluster, known);
    kafka::OffsetDeleteRequest request;
    request.group = group;
    for (GroupReset::Partition const& one : partitions)
        request.partitions.push_back(one.id);
    AdminResult const& result = answer_of(cluster, kafka::GroupOrder{group, std::move(request)});
    auto const* told = result.group ? get_if<kafka::OffsetDeleteResponse>(&*result.group) : nullptr;
    auto const error_of = [&](kafka::TopicPartition id) {
        if (told != nullptr && told->error == Error::none)
            for (kafka::CommittedPartition const& one : told->partitions)
                if (one.partition == id)
                    return one.error;
        return result.error;
    };
    for (GroupReset::Partition const& one : partitions)
        offsets.push_back({one.topic, one.id.partition, error_of(one.id)});
    if (is_json(arguments.format)) {
        Json list = Json::array();
        for (DeletedOffset const& one : offsets)
            list.push_back({{"topic", one.topic},
                            {"partition", one.partition},
                            {"error", to_string(one.error)}});
        fmt::print("{}", dump({{"schema", schema_of_answers},
                               {"group", group},
                               {"error", to_string(result.error)},
                               {"partitions", list}}));
    } else {
        fmt::print("{}\n{}\n", verdict(result.error, group, arguments, newer),
                   deletion_table(offsets, newer));
        say_unchanged("delete-offsets");
    }
    return ExitCode::held;
}

}  // namespace

AdminResult const& answer_of(Cluster& cluster, kafka::AdminRequest request)
{
    constexpr sim::Duration longer_than_the_admin{61'000'000'000};
    AdminResult const* const result = ask(cluster, std::move(request), longer_than_the_admin);
    if (result == nullptr)
        throw UserError{ExitCode::violated,
                        {},
                        "the admin client returned no result",
                        "it has not started yet or is busy with an earlier request, so try another "
                        "time with --at"};
    return *result;
}

std::vector<kafka::BrokerAnswer> list_groups(Cluster& cluster)
{
    kafka::ListGroupsOrder order;
    for (kafka::BrokerRegistration const& broker : cluster.image().brokers())
        if (!broker.fenced)
            order.brokers.push_back(broker.id);
    return ask_brokers(cluster, std::move(order));
}

GroupReset reset_share_group(Cluster& cluster, ConsumerGroupsArguments const& arguments)
{
    GroupReset reset(arguments.groups.front(), new_offsets(arguments),
                     partitions_of(cluster, arguments.group_topics), arguments.execute,
                     cluster.scenario().start_date().ms() + cluster.now().ms());
    reset.for_share_group();
    return reset_group(cluster, std::move(reset));
}

ExitCode change_consumer_groups(ConsumerGroupsArguments const& arguments)
{
    int const actions = static_cast<int>(arguments.list) + static_cast<int>(arguments.describe) +
                        static_cast<int>(arguments.reset_offsets) +
                        static_cast<int>(arguments.delete_groups) +
                        static_cast<int>(arguments.delete_offsets);
    if (actions != 1)
        throw usage_error("kafka-consumer-groups needs one of --list, --describe, --delete, "
                          "--reset-offsets and --delete-offsets");
    try {
        if (arguments.reset_offsets)
            return reset_offsets(arguments);
        return arguments.delete_groups ? delete_groups(arguments) : delete_offsets(arguments);
    } catch (UserError const& error) {
        if (error.file != kafkas_own)
            throw;
        if (is_json(arguments.format))
            throw UserError{error.code, {}, error.message};
        fmt::print("\nError: Executing consumer group command failed due to {}\n", error.message);
        return ExitCode::held;
    }
}

}  // namespace odradek::cli
