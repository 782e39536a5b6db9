// `odradek kafka-share-groups`: the share groups of a saved run, in the format of Kafka's
// ShareGroupCommand. The run is replayed, and its admin client queries the coordinators.
#include <algorithm>
#include <cstdio>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/config/values.h"
#include "sim/trace/one_line.h"
#include "tools/cli/commands/kafka/consumer_groups_arguments.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli::share_groups {

namespace {

using kafka::Cluster;
using kafka::Error;
using kafka::ShareAdminOperation;
using Arguments = ConsumerGroupsArguments;
using Json = nlohmann::ordered_json;

constexpr char const* share_groups_schema = "odradek/kafka-share-groups/1";

struct ShareColumn {
    char const* title;
    char const* key;
    std::size_t min_width;
    bool verbose_only{false};
};

void print_share_table(std::string const& group, std::vector<ShareColumn> columns, Json const& rows,
                       bool verbose)
{
    columns.insert(columns.begin(), {"GROUP", nullptr, 15});
    std::vector<std::string> lines(rows.size() + 1);
    for (ShareColumn const& column : columns) {
        if (column.verbose_only && !verbose)
            continue;
        std::vector<std::string> cells{column.title};
        std::size_t width = column.min_width;
        for (Json const& row : rows) {
            Json const value = column.key == nullptr ? Json(group) : row.at(column.key);
            cells.push_back(value.is_string() ? sim::one_line(value.get<std::string>())
                            : value.is_null() ? "-"
                                              : value.dump());
            width = std::max(width, cells.back().size());
        }
        for (std::size_t i = 0; i < cells.size(); ++i)
            lines[i] +=
                &column == &columns.back() ? cells[i] : fmt::format("{:<{}} ", cells[i], width);
    }
    fmt::print("\n{}\n", fmt::join(lines, "\n"));
}

[[noreturn]] void share_command_failed(Error error, std::string const& message = {})
{
    throw UserError{ExitCode::violated,
                    {},
                    "Executing share group command failed due to " + exception_text(error, message),
                    {}};
}

kafka::ShareGroupAdminResponse query_share_group(Cluster& cluster,
                                                 kafka::ShareGroupAdminRequest const& request)
{
    kafka::AdminResult const& result =
        answer_of(cluster, kafka::GroupOrder{request.group, request});
    if (!result.group)
        share_command_failed(result.error);
    auto const& response = get<kafka::ShareGroupAdminResponse>(*result.group);
    if (response.error != Error::none)
        share_command_failed(response.error);
    return response;
}

struct ShareListing {
    kafka::GroupState state;
    kafka::BrokerId coordinator;
};
using ShareListings = std::map<std::string, ShareListing>;

ShareListings find_share_groups(Cluster& cluster)
{
    ShareListings groups;
    for (kafka::BrokerAnswer const& response : list_groups(cluster)) {
        if (response.error != Error::none)
            share_command_failed(response.error);
        for (kafka::ListedGroup const& group : response.groups)
            if (group.is_share_group())
                groups[group.group] = {group.state, response.broker};
    }
    return groups;
}

void list_share_groups(ShareListings groups, Arguments const& arguments)
{
    std::set<std::string> const states = wanted_share_states(arguments);
    std::erase_if(groups, [&](auto const& entry) {
        return !states.empty() &&
               !states.contains(kafka::lower(kafka::name_of(entry.second.state)));
    });
    Json names = Json::array();
    std::size_t width = 15;
    for (auto const& [id, listing] : groups) {
        names.push_back(id);
        width = std::max(width, id.size());
    }
    if (is_json(arguments.format))
        return fmt::print("{}", dump({{"schema", share_groups_schema}, {"groups", names}}));
    if (!arguments.states.empty())
        fmt::print("{:<{}} STATE\n", "GROUP", width);
    for (auto const& [id, listing] : groups)
        if (arguments.states.empty())
            fmt::print("{}\n", sim::one_line(id));
        else
            fmt::print("{:<{}} {}\n", sim::one_line(id), width, kafka::name_of(listing.state));
}

Json share_member_json(Cluster const& cluster, kafka::DescribedConsumer const& member)
{
    std::map<std::string, std::vector<std::int32_t>> topics;
    for (kafka::TopicPartition const id : member.assignment)
        if (auto const topic = cluster.image().topic(id.topic))
            topics[topic->name()].push_back(id.partition);
    std::string text;
    for (auto const& [topic, partitions] : topics)
        text += fmt::format("{}{}:{}", text.empty() ? "" : ";", topic, fmt::join(partitions, ","));
    return {{"consumerId", member.member_id}, {"host", member.host},
            {"clientId", member.client_id},   {"partitions", member.assignment.size()},
            {"epoch", member.member_epoch},   {"assignment", text}};
}

Json share_offsets_json(Cluster& cluster, std::string const& id)
{
    auto offsets =
        query_share_group(cluster, {ShareAdminOperation::describe_offsets, id, {}, true}).offsets;
    std::sort(offsets.begin(), offsets.end(), [](auto const& a, auto const& b) {
        return std::tie(a.topic, a.partition) < std::tie(b.topic, b.partition);
    });
    Json rows = Json::array();
    for (kafka::ShareGroupOffset const& entry : offsets) {
        auto const known = [&](std::int64_t value) {
            return value < 0 || entry.start.value < 0 ? Json() : Json(value);
        };
        if (entry.error != Error::none)
            fmt::print(stderr, "odradek: the lag of {}-{} is unknown: {}\n", entry.topic,
                       entry.partition, to_string(entry.error));
        rows.push_back({{"topic", entry.topic},
                        {"partition", entry.partition},
                        {"leaderEpoch", known(entry.leader_epoch.value)},
                        {"startOffset", known(entry.start.value)},
                        {"lag", known(entry.lag)}});
    }
    return rows;
}

Json share_group_json(Cluster& cluster, std::string const& id, kafka::BrokerId coordinator)
{
    auto const group =
        query_share_group(cluster, {ShareAdminOperation::describe, id}).description.value();
    Json members = Json::array();
    for (kafka::DescribedConsumer const& member : group.members)
        members.push_back(share_member_json(cluster, member));
    return {{"group", id},
            {"state", kafka::name_of(group.state)},
            {"coordinator", coordinator.value},
            {"groupEpoch", group.group_epoch},
            {"assignmentEpoch", group.assignment_epoch},
            {"members", members},
            {"offsets", share_offsets_json(cluster, id)}};
}

void print_share_group(Json group, Arguments const& arguments, kafka::KafkaVersion version)
{
    auto const id = group["group"].get<std::string>();
    if (group["members"].empty() && (arguments.members || !arguments.states.empty()))
        fmt::print(stderr, "\nShare group '{}' has no active members.\n", sim::one_line(id));
    if (arguments.members) {
        if (!group["members"].empty())
            print_share_table(id,
                              {{"CONSUMER-ID", "consumerId", 15},
                               {"HOST", "host", 15},
                               {"CLIENT-ID", "clientId", 15},
                               {"#PARTITIONS", "partitions", 12},
                               {"MEMBER-EPOCH", "epoch", 13, true},
                               {"ASSIGNMENT", "assignment", 0}},
                              group["members"], arguments.verbose);
    } else if (!arguments.states.empty()) {
        group["coordinator"] =
            fmt::format("broker-{0}:9092  ({0})", group["coordinator"].get<int>());
        group["members"] = group["members"].size();
        print_share_table(id,
                          {{"COORDINATOR (ID)", "coordinator", 25},
                           {"STATE", "state", 15},
                           {"GROUP-EPOCH", "groupEpoch", 12, true},
                           {"ASSIGNMENT-EPOCH", "assignmentEpoch", 17, true},
                           {"#MEMBERS", "members", 0}},
                          Json::array({group}), arguments.verbose);
    } else if (group["offsets"].empty()) {
        fmt::print("\nShare group '{}' has no offset information.\n", sim::one_line(id));
    } else {
        std::vector<ShareColumn> columns{{"TOPIC", "topic", 15},
                                         {"PARTITION", "partition", 10},
                                         {"LEADER-EPOCH", "leaderEpoch", 13, true},
                                         {"START-OFFSET", "startOffset", 13}};
        if (version >= kafka::KafkaVersion{4, 2})
            columns.push_back({"LAG", "lag", 0});
        print_share_table(id, std::move(columns), group["offsets"], arguments.verbose);
    }
}

void reset_share_offsets(Cluster& cluster, Arguments const& arguments)
{
    kafka::GroupReset const reset = reset_share_group(cluster, arguments);
    if (!reset.refusal().empty())
        throw UserError{ExitCode::violated, {}, reset.refusal(), {}};
    Json rows = Json::array();
    for (kafka::GroupReset::Partition const& entry : reset.partitions())
        rows.push_back({{"topic", entry.topic},
                        {"partition", entry.id.partition},
                        {"newOffset", entry.offset.value_or(-1)}});
    for (std::string const& warning : reset.warnings())
        fmt::print(stderr, "\n{}\n", warning);
    if (is_json(arguments.format))
        return fmt::print("{}", dump({{"schema", share_groups_schema},
                                      {"group", reset.group()},
                                      {"executed", arguments.execute},
                                      {"partitions", rows}}));
    print_share_table(
        reset.group(),
        {{"TOPIC", "topic", 15}, {"PARTITION", "partition", 10}, {"NEW-OFFSET", "newOffset", 0}},
        rows, false);
    if (arguments.execute)
        say_unchanged("reset-offsets");
}

void delete_share_offsets(Cluster& cluster, Arguments const& arguments)
{
    kafka::ShareGroupAdminRequest request{ShareAdminOperation::delete_offsets,
                                          arguments.groups.front()};
    std::size_t width = 15;
    for (std::string const& topic :
         std::set(arguments.group_topics.begin(), arguments.group_topics.end())) {
        request.offsets.push_back({topic});
        width = std::max(width, topic.size());
    }
    Json rows = Json::array();
    std::string text = fmt::format("\n{:<{}} STATUS\n", "TOPIC", width);
    for (kafka::ShareGroupOffset const& entry : query_share_group(cluster, request).offsets) {
        rows.push_back({{"topic", entry.topic}, {"error", to_string(entry.error)}});
        text += fmt::format(
            "{:<{}} {}\n", sim::one_line(entry.topic), width,
            entry.error == Error::none ? "Successful" : "Error: " + exception_message(entry.error));
    }
    if (is_json(arguments.format))
        return fmt::print(
            "{}",
            dump({{"schema", share_groups_schema}, {"group", request.group}, {"topics", rows}}));
    fmt::print("{}", text);
    say_unchanged("delete-offsets");
}

void delete_share_groups(Cluster& cluster, ShareListings const& groups, Arguments const& arguments)
{
    Json rows = Json::array();
    std::vector<std::string> deleted;
    std::string failures;
    for (auto const& [id, listing] : groups) {
        Error const error =
            answer_of(cluster, kafka::GroupOrder{id, kafka::DeleteGroupsRequest{id}}).error;
        rows.push_back({{"group", id}, {"error", to_string(error)}});
        if (error == Error::none)
            deleted.push_back("'" + sim::one_line(id) + "'");
        else
            failures += fmt::format("* Group '{}' could not be deleted due to: {}\n",
                                    sim::one_line(id), exception_text(error));
    }
    if (is_json(arguments.format))
        return fmt::print("{}", dump({{"schema", share_groups_schema}, {"deleted", rows}}));
    if (failures.empty())
        fmt::print("Deletion of requested share groups ({}) was successful.\n",
                   fmt::join(deleted, ", "));
    else
        fmt::print("\nError: Deletion of some share groups failed:\n{}", failures);
    if (!failures.empty() && !deleted.empty())
        fmt::print("\nThese share groups were deleted successfully: {}\n",
                   fmt::join(deleted, ", "));
    say_unchanged("delete-group");
}

ExitCode kafka_share_groups(Arguments const& arguments)
{
    check_share_arguments(arguments);
    bool const json = is_json(arguments.format);
    bool const changes = arguments.delete_groups || arguments.delete_offsets || arguments.execute;
    SavedCluster const opened =
        (changes ? replay_to_change : replay_to_ask)(arguments, "kafka-share-groups");
    Cluster& cluster = *opened.cluster;
    ShareListings const existing = find_share_groups(cluster);
    ShareListings groups = arguments.groups.empty() ? existing : ShareListings{};
    for (std::string const& id : arguments.groups) {
        if (!existing.contains(id))
            share_command_failed(Error::group_id_not_found,
                                 fmt::format("Share group {} not found.", id));
        groups[id] = existing.at(id);
    }
    if (arguments.list) {
        list_share_groups(groups, arguments);
    } else if (arguments.reset_offsets) {
        reset_share_offsets(cluster, arguments);
    } else if (arguments.delete_offsets) {
        delete_share_offsets(cluster, arguments);
    } else if (arguments.delete_groups) {
        delete_share_groups(cluster, groups, arguments);
    } else {
        Json list = Json::array();
        for (auto const& [id, listing] : groups) {
            list.push_back(share_group_json(cluster, id, listing.coordinator));
            if (!json)
                print_share_group(list.back(), arguments, opened.version());
        }
        if (json)
            fmt::print("{}", dump({{"schema", share_groups_schema},
                                   {"answeredAtNs", cluster.now().ns},
                                   {"groups", list}}));
    }
    return ExitCode::held;
}

}  // namespace

}  // namespace odradek::cli::share_groups

namespace odradek::cli {

Subcommand kafka_share_groups_verb()
{
    return {kafka_share_groups_options, share_groups::kafka_share_groups};
}

}  // namespace odradek::cli
