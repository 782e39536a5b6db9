// `odradek kafka-reassign-partitions --generate | --verify | --list | --execute | --cancel`: what
// the tool would print at a moment of a run. What changes a cluster is asked of the run repeated up
// to there, and goes on until the controller has answered; the folder stays as it is. Facts from
// Kafka's ReassignPartitionsCommand.
#include <algorithm>
#include <cstdio>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/messages/alter_partition_reassignments.h"
#include "tools/cli/commands/kafka/generated_reassignment.h"
#include "tools/cli/commands/kafka/log_dir_moves.h"
#include "tools/cli/commands/kafka/reassignment_json.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct ReassignmentArguments : RunFolderArguments {
    bool verify{false};
    bool list{false};
    std::string reassignment_file;
    bool execute{false};
    bool cancel{false};
    bool additional{false};
    bool preserve_throttles{false};
    bool generate{false};
    std::string topics_file;  // With --generate.
    std::string broker_list;
    bool no_racks{false};
    std::string throttle;
    bool keep_factor{false};
    std::string timeout{"10000"};
};

using Json = nlohmann::ordered_json;
using kafka::BrokerId;
using kafka::Cluster;
using kafka::PartitionRegistration;
using kafka::TopicPartition;

PartitionRegistration const* find_partition(Cluster const& cluster, std::string const& topic,
                                            std::int32_t partition)
{
    auto const found = cluster.image().topic(topic);
    return found ? cluster.image().partition({found->id(), partition}) : nullptr;
}

// Of one partition of the file: whether it is being moved, and what it has.
struct State {
    ReassignedPartition target;
    std::vector<BrokerId> current;
    bool done{true};
};

std::string text_of(State const& state)
{
    std::string const name = state.target.name();
    if (!state.done)
        return fmt::format("Reassignment of partition {} is still in progress.", name);
    if (state.current == state.target.replicas)
        return fmt::format("Reassignment of partition {} is completed.", name);
    return fmt::format("There is no active reassignment of partition {}, but replica set is {} "
                       "rather than {}.",
                       name, joined(state.current), joined(state.target.replicas));
}

std::vector<State> states_of(Cluster const& cluster, std::vector<ReassignedPartition> targets)
{
    std::sort(targets.begin(), targets.end(),
              [](ReassignedPartition const& a, ReassignedPartition const& b) {
                  return std::pair{a.topic, a.partition} < std::pair{b.topic, b.partition};
              });
    std::vector<State> states;
    for (ReassignedPartition& target : targets) {
        PartitionRegistration const* const found =
            find_partition(cluster, target.topic, target.partition);
        State state{std::move(target), {}, true};
        if (found != nullptr) {
            state.current = found->replicas;
            state.done = !found->reassigning();
        }
        states.push_back(std::move(state));
    }
    return states;
}

// What ends the tool with one line and code 1, as its TerseException.
UserError terse(std::string message)
{
    return {ExitCode::violated, "terse", std::move(message), {}};
}

UserError failed(std::string message) { return {ExitCode::violated, {}, std::move(message), {}}; }

// Once nothing moves any more, the tool takes back the throttles. Here it only says so: the run
// stays as it is.
void tell_cleared(Cluster const& cluster, std::vector<State> const& states)
{
    std::set<std::int32_t> brokers;
    std::set<std::string> topics;
    for (kafka::BrokerRegistration const& broker : cluster.image().brokers())
        if (!broker.fenced)
            brokers.insert(broker.id.value);
    for (State const& state : states) {
        topics.insert(state.target.topic);
        for (BrokerId const replica : state.target.replicas)
            brokers.insert(replica.value);
    }
    std::string ids;
    for (std::int32_t const broker : brokers)
        ids += fmt::format("{}{}", ids.empty() ? "" : ",", broker);
    std::string names;
    for (std::string const& topic : topics)
        names += (names.empty() ? "" : ",") + topic;
    fmt::print("Clearing broker-level throttles on broker{} {}\n"
               "Clearing topic-level throttles on topic{} {}\n",
               brokers.size() == 1 ? "" : "s", ids, topics.size() == 1 ? "" : "s", names);
    for (std::string const& topic : topics)
        if (!cluster.image().topic(std::string_view(topic)))
            throw failed(fmt::format("org.apache.kafka.common.errors.UnknownTopicOrPartition"
                                     "Exception: The topic '{}' does not exist.",
                                     topic));
}

Json ids(std::vector<BrokerId> const& brokers)
{
    Json list = Json::array();
    for (BrokerId const broker : brokers)
        list.push_back(broker.value);
    return list;
}

// Of --reassignment-json-file.
std::vector<ReassignedPartition> reassignment_of(ReassignmentArguments const& arguments)
{
    return parse_reassignment(read_text_file(arguments.reassignment_file));
}

ExitCode verify(ReassignmentArguments const& arguments, Cluster const& cluster)
{
    std::vector<ReassignedPartition> const targets = reassignment_of(arguments);
    std::vector<State> const states = states_of(cluster, targets);
    bool ongoing = !cluster.image().reassigning().empty();
    std::string moves_text;
    Json moves = Json::array();
    for (LogDirMove const& move : log_dir_moves(cluster, targets)) {
        ongoing = ongoing || move.future || !move.current;
        moves_text += (moves.empty() ? "" : "\n") + move.status();
        moves.push_back({{"topic", move.topic},
                         {"partition", move.partition},
                         {"broker", move.broker.value},
                         {"done", !move.future && move.current == move.target}});
    }
    if (is_json(arguments.format)) {
        Json list = Json::array();
        for (State const& state : states)
            list.push_back({{"topic", state.target.topic},
                            {"partition", state.target.partition},
                            {"done", state.done},
                            {"currentReplicas", ids(state.current)},
                            {"targetReplicas", ids(state.target.replicas)}});
        fmt::print("{}", dump({{"schema", "odradek/kafka-reassign-partitions/1"},
                               {"ongoing", ongoing},
                               {"logDirMoves", moves},
                               {"partitions", list}}));
        return ExitCode::held;
    }
    std::string text = "Status of partition reassignment:\n";
    for (State const& state : states)
        text += text_of(state) + "\n";
    text += moves_text + "\n";
    fmt::print("{}", text);
    if (!ongoing)
        tell_cleared(cluster, states);
    return ExitCode::held;
}

ExitCode generate(ReassignmentArguments const& arguments, SavedCluster const& opened)
{
    GeneratedReassignment const made = generate_reassignment(
        opened, read_text_file(arguments.topics_file), arguments.broker_list, !arguments.no_racks);
    fmt::print("Current partition replica assignment\n{}\n\n"
               "Proposed partition reassignment configuration\n{}\n",
               reassignment_json(made.current), reassignment_json(made.proposed));
    return ExitCode::held;
}

ExitCode list(ReassignmentArguments const& arguments, Cluster const& cluster)
{
    std::vector<std::pair<std::string, TopicPartition>> moving;
    cluster.image().reassigning().for_each([&](TopicPartition partition) {
        moving.emplace_back(cluster.image().topic(partition.topic)->name(), partition);
    });
    std::sort(moving.begin(), moving.end(), [](auto const& a, auto const& b) {
        return std::pair{a.first, a.second.partition} < std::pair{b.first, b.second.partition};
    });
    Json json = Json::array();
    std::string text;
    for (auto const& [topic, id] : moving) {
        PartitionRegistration const& partition = *cluster.image().partition(id);
        json.push_back({{"topic", topic},
                        {"partition", id.partition},
                        {"replicas", ids(partition.replicas)},
                        {"addingReplicas", ids(partition.adding)},
                        {"removingReplicas", ids(partition.removing)}});
        text +=
            fmt::format("{}-{}: replicas: {}.", topic, id.partition, joined(partition.replicas));
        if (!partition.adding.empty())
            text += fmt::format(" adding: {}.", joined(partition.adding));
        if (!partition.removing.empty())
            text += fmt::format(" removing: {}.", joined(partition.removing));
        text += "\n";
    }
    if (is_json(arguments.format))
        fmt::print("{}",
                   dump({{"schema", "odradek/kafka-reassign-partitions/1"}, {"partitions", json}}));
    else
        fmt::print("{}", text.empty() ? "No partition reassignments found.\n"
                                      : "Current partition reassignments:\n" + text);
    return ExitCode::held;
}

std::string names_of(std::vector<std::string> names)
{
    std::sort(names.begin(), names.end());
    std::string text;
    for (std::string const& name : names)
        text += (text.empty() ? "" : ",") + name;
    return text;
}

// parseExecuteAssignmentArgs.
void check_proposal(std::vector<ReassignedPartition> const& proposal)
{
    if (proposal.empty())
        throw failed("Partition reassignment list cannot be empty");
    std::set<std::string> seen;
    for (ReassignedPartition const& each : proposal) {
        if (each.replicas.empty())
            throw failed("Partition replica list cannot be empty");
        if (!seen.insert(each.name()).second)
            throw failed("Partition reassignment contains duplicate topic partitions: " +
                         each.name());
        std::vector<BrokerId> sorted = each.replicas;
        std::sort(sorted.begin(), sorted.end());
        auto const twice = std::adjacent_find(sorted.begin(), sorted.end());
        if (twice != sorted.end())
            throw failed(fmt::format("Partition replica lists may not contain duplicate entries: "
                                     "{} contains multiple entries for {}",
                                     each.name(), twice->value));
    }
}

// What is there now of the partitions that are proposed, for going back.
std::vector<ReassignedPartition> current_of(Cluster const& cluster,
                                            std::vector<ReassignedPartition> const& proposal)
{
    std::vector<ReassignedPartition> current;
    for (ReassignedPartition const& each : proposal) {
        if (!cluster.image().topic(each.topic))
            throw failed(fmt::format("org.apache.kafka.common.errors.UnknownTopicOrPartition"
                                     "Exception: Topic {} not found.",
                                     each.topic));
        PartitionRegistration const* const found =
            find_partition(cluster, each.topic, each.partition);
        if (found == nullptr)
            throw failed(fmt::format("org.apache.kafka.common.errors.UnknownTopicOrPartition"
                                     "Exception: Unable to find partition: {}",
                                     each.name()));
        current.push_back({each.topic, each.partition, found->replicas,
                           std::vector<std::string>(found->replicas.size(), "any")});
    }
    return current;
}

// Asks for it; "orders-0: why not", a line for each that is refused.
std::string ask_for(Cluster& cluster, kafka::AlterPartitionReassignmentsRequest request)
{
    kafka::AdminResult const* const result = ask(cluster, std::move(request));
    if (result == nullptr)
        throw failed("org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a "
                     "node assignment. Call: alterPartitionReassignments");
    std::string refused;
    for (kafka::ReassignmentPartitionResponse const& each : result->reassigned)
        if (each.error != kafka::Error::none)
            refused += fmt::format("{}{}: {}", refused.empty() ? "" : "\n",
                                   cluster.image().name_of(each.partition), each.message);
    if (refused.empty() && result->error != kafka::Error::none)
        refused = fmt::format("{}: {}", to_string(result->error), result->message);
    return refused;
}

// Since 4.1 the controller refuses it when it is told to (KIP-860).
void check_factors(std::vector<ReassignedPartition> const& current,
                   std::vector<ReassignedPartition> const& proposal)
{
    std::string refused;
    for (std::size_t i = 0; i < proposal.size(); ++i)
        if (proposal[i].replicas.size() != current[i].replicas.size())
            refused += fmt::format("\n{}: The replication factor is changed from {} to {}",
                                   proposal[i].name(), current[i].replicas.size(),
                                   proposal[i].replicas.size());
    if (!refused.empty())
        throw terse("Error reassigning partition(s):" + refused);
}

ExitCode execute(ReassignmentArguments const& arguments, Cluster& cluster)
{
    std::vector<ReassignedPartition> const proposal = reassignment_of(arguments);
    check_proposal(proposal);
    std::vector<LogDirMove> const moves = log_dir_moves(cluster, proposal);
    require_log_dir_moves(cluster, moves);
    if (!arguments.additional && !cluster.image().reassigning().empty())
        throw terse(
            "Cannot execute because there is an existing partition assignment.  Use --additional "
            "to override this and create a new partition assignment in addition to the existing "
            "one. The --additional flag can also be used to change the throttle by resubmitting "
            "the current reassignment.");
    for (ReassignedPartition const& each : proposal)
        for (BrokerId const replica : each.replicas)
            if (!is_live(cluster, replica))
                throw failed(fmt::format("Unknown broker id {}", replica.value));
    std::vector<ReassignedPartition> const current = current_of(cluster, proposal);
    fmt::print("Current partition replica assignment\n\n{}\n\nSave this to use as the "
               "--reassignment-json-file option during rollback\n",
               reassignment_json(current));
    if (!arguments.throttle.empty())
        fmt::print("Warning: You must run --verify periodically, until the reassignment completes, "
                   "to ensure the throttle is removed.\n"
                   "The inter-broker throttle limit was set to {} B/s\n",
                   read_seed("--throttle", arguments.throttle));
    if (arguments.keep_factor)
        check_factors(current, proposal);
    kafka::AlterPartitionReassignmentsRequest request;
    std::vector<std::string> names;
    for (ReassignedPartition const& each : proposal) {
        request.partitions.push_back(
            {{cluster.image().topic(each.topic)->id(), each.partition}, each.replicas});
        names.push_back(each.name());
    }
    if (std::string const refused = ask_for(cluster, std::move(request)); !refused.empty())
        throw terse("Error reassigning partition(s):\n" + refused);
    fmt::print("Successfully started partition reassignment{} for {}\n",
               names.size() == 1 ? "" : "s", names_of(names));
    start_log_dir_moves(cluster, moves);
    say_unchanged("reassign");
    return ExitCode::held;
}

ExitCode cancel(ReassignmentArguments const& arguments, Cluster& cluster)
{
    std::vector<ReassignedPartition> const targets = reassignment_of(arguments);
    kafka::AlterPartitionReassignmentsRequest request;
    std::vector<std::string> names;
    for (ReassignedPartition const& each : targets) {
        PartitionRegistration const* const found =
            find_partition(cluster, each.topic, each.partition);
        // As in Kafka, one that only adds replicas is passed over.
        if (found == nullptr || !found->reassigning() ||
            (!found->adding.empty() && found->removing.empty()))
            continue;
        request.partitions.push_back(
            {{cluster.image().topic(each.topic)->id(), each.partition}, std::nullopt});
        names.push_back(each.name());
    }
    if (names.empty())
        fmt::print("None of the specified partition reassignments are active.\n");
    else if (std::string const refused = ask_for(cluster, std::move(request)); !refused.empty())
        throw terse(fmt::format("Error cancelling partition reassignment{} for:\n{}",
                                names.size() == 1 ? "" : "s", refused));
    else
        fmt::print("Successfully cancelled partition reassignment{} for: {}\n",
                   names.size() == 1 ? "" : "s", names_of(names));
    std::vector<LogDirMove> reversals;
    for (LogDirMove const& move : log_dir_moves(cluster, targets))
        if (move.future && move.current)
            reversals.push_back({move.topic, move.partition, move.broker, *move.current});
    if (reversals.empty())  // Kafka ends no line here.
        fmt::print("None of the specified partition moves are active.");
    start_log_dir_moves(cluster, reversals);
    if (!arguments.preserve_throttles)
        tell_cleared(cluster, states_of(cluster, targets));
    say_unchanged("reassign");
    return ExitCode::held;
}

}  // namespace

static ExitCode kafka_reassign_partitions(ReassignmentArguments const& arguments)
{
    int const actions = (arguments.verify ? 1 : 0) + (arguments.list ? 1 : 0) +
                        (arguments.execute ? 1 : 0) + (arguments.cancel ? 1 : 0) +
                        (arguments.generate ? 1 : 0);
    if (actions != 1)
        throw usage_error("Command must include exactly one action: --generate, --execute, "
                          "--verify, --cancel, --list");
    if (arguments.generate && (arguments.topics_file.empty() || arguments.broker_list.empty()))
        throw usage_error("--generate needs --topics-to-move-json-file FILE and --broker-list "
                          "ID,...");
    if (!arguments.list && !arguments.generate && arguments.reassignment_file.empty())
        throw usage_error("kafka-reassign-partitions needs --reassignment-json-file FILE");
    bool const asks = arguments.execute || arguments.cancel;
    if (is_json(arguments.format) && (asks || arguments.generate))
        throw usage_error("--generate, --execute and --cancel support only text output");
    SavedCluster const opened = asks ? replay_to_change(arguments, "kafka-reassign-partitions")
                                     : replay_saved_run(arguments, "kafka-reassign-partitions");
    Cluster& cluster = *opened.cluster;
    try {
        return arguments.verify     ? verify(arguments, cluster)
               : arguments.list     ? list(arguments, cluster)
               : arguments.generate ? generate(arguments, opened)
               : arguments.execute  ? execute(arguments, cluster)
                                    : cancel(arguments, cluster);
    } catch (UserError const& error) {
        if (error.code != ExitCode::violated)
            throw;
        // On its stream and with its code.
        fmt::print("{}{}\n", error.file == "terse" ? "" : "Error: ", error.message);
        return ExitCode::violated;
    }
}

static void kafka_reassign_partitions_options(Options& options, ReassignmentArguments& a)
{
    options.flag("--verify", a.verify,
                 "Show the status of the reassignments in --reassignment-json-file.");
    options.flag("--list", a.list, "List the active reassignments.");
    options.value("--reassignment-json-file", a.reassignment_file, "FILE",
                  "Read the reassignment from this file, in Kafka's JSON format.");
    options.flag("--execute", a.execute,
                 "Simulate starting the reassignment. The saved run is not modified.");
    options.flag("--cancel", a.cancel,
                 "Simulate canceling the reassignment. The saved run is not modified.");
    options.flag("--additional", a.additional,
                 "Allow --execute while other reassignments are active.");
    options.flag("--preserve-throttles", a.preserve_throttles,
                 "With --cancel, keep the replication throttles.");
    options.flag("--generate", a.generate, "Propose a reassignment of whole topics.");
    options.value(
        "--topics-to-move-json-file", a.topics_file, "FILE",
        "With --generate, read the topics to move from this file, in Kafka's JSON format.");
    options.value("--broker-list", a.broker_list, "ID,...",
                  "With --generate, place the replicas on these brokers.");
    options.flag("--disable-rack-aware", a.no_racks,
                 "With --generate, ignore racks when placing replicas.");
    options.value("--throttle", a.throttle, "BYTES",
                  "With --execute, set the replication throttle in bytes per second.");
    options.flag("--disallow-replication-factor-change", a.keep_factor,
                 "With --execute, reject changes to a partition's replication factor.");
    options.value("--timeout", a.timeout, "MS", "Ignored; accepted for compatibility with Kafka.");
    add_run_folder(options, a);
}

Subcommand kafka_reassign_partitions_verb()
{
    return {kafka_reassign_partitions_options, kafka_reassign_partitions,
            "Examples:\n"
            "  odradek kafka-reassign-partitions --list --run out/x/latest --at 35s\n"
            "  odradek kafka-reassign-partitions --verify \\\n"
            "      --reassignment-json-file moves.json --run out/x/latest\n"};
}

}  // namespace odradek::cli
