// `odradek kafka-transactions ACTION --run DIR`: what kafka-transactions.sh would print at a moment
// of a run, and what would come of an abort; the folder stays as it is. Facts from Kafka's
// TransactionsCommand.
#include <algorithm>
#include <cstdio>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/analysis/view/replicas.h"
#include "model/base/observations/transactions.h"
#include "model/base/text/name_pattern.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct TransactionsArguments : RunFolderArguments {
    std::string action;
    std::string transactional_id;
    std::string topic;
    std::string partition;
    std::string broker;
    std::string max_transaction_timeout;
    std::string duration_filter;
    std::string id_pattern;
    std::string start_offset;
};

using Json = nlohmann::ordered_json;
using kafka::BrokerId;
using kafka::Cluster;
using kafka::PartitionRegistration;
using kafka::ProducerEntry;
using kafka::TopicPartition;
using kafka::TransactionState;
using kafka::check::TransactionEnd;
using TxnRow = std::vector<std::string>;

std::string list_of(Cluster const& cluster, std::vector<TopicPartition> const& partitions)
{
    std::string text;
    for (TopicPartition const partition : partitions)
        text += (text.empty() ? "" : ",") + cluster.image().name_of(partition);
    return text;
}

void print(TransactionsArguments const& arguments, std::string_view action, TxnRow const& titles,
           std::vector<TxnRow> const& rows)
{
    if (!is_json(arguments.format)) {
        fmt::print("{}", table_of(titles, rows));
        return;
    }
    Json list = Json::array();
    for (TxnRow const& row : rows) {
        Json one;
        for (std::size_t i = 0; i < titles.size(); ++i)
            one[titles[i]] = row[i];
        list.push_back(std::move(one));
    }
    fmt::print("{}", dump({{"schema", fmt::format("odradek/kafka-transactions-{}/1", action)},
                           {"rows", list}}));
}

// By the clock of that broker.
sim::Instant wall_of(Cluster& cluster, BrokerId broker)
{
    return cluster.wall(*cluster.broker_node(broker));
}

ExitCode list_transactions(TransactionsArguments const& arguments)
{
    kafka::NamePattern const ids(arguments.id_pattern);
    if (!ids.problem().empty())
        throw usage_error(fmt::format("--transactional-id-pattern: {}", ids.problem()));
    std::string const& longer_than = arguments.duration_filter;
    SavedCluster const opened = replay_saved_run(arguments, "kafka-transactions");
    Cluster& cluster = *opened.cluster;
    std::vector<TxnRow> rows;
    for (TransactionEnd const& known : cluster.state().transactions) {
        sim::Duration const open = wall_of(cluster, known.broker) - known.is.start;
        if ((!longer_than.empty() &&
             open.ms() <= static_cast<std::int64_t>(read_seed("--duration-filter", longer_than))) ||
            (!arguments.id_pattern.empty() && !ids.matches(known.transactional_id)))
            continue;
        rows.push_back({known.transactional_id, std::to_string(known.broker.value),
                        std::to_string(known.is.producer_id.value),
                        std::string(to_string(known.is.state))});
    }
    print(arguments, "list", {"TransactionalId", "Coordinator", "ProducerId", "TransactionState"},
          rows);
    return ExitCode::held;
}

// Nothing when nobody leads it who could be asked.
std::optional<kafka::view::Replica> leader_of(Cluster const& cluster, TopicPartition id)
{
    PartitionRegistration const* const registration = cluster.image().partition(id);
    auto const asked = registration != nullptr
                           ? kafka::view::running_replica(cluster, registration->leader, id)
                           : std::nullopt;
    return asked && asked->is_leader ? asked : std::nullopt;
}

ExitCode describe(TransactionsArguments const& arguments)
{
    if (arguments.transactional_id.empty())
        throw usage_error("kafka-transactions describe needs --transactional-id");
    SavedCluster const opened = replay_saved_run(arguments, "kafka-transactions");
    Cluster& cluster = *opened.cluster;
    std::vector<TxnRow> rows;
    for (TransactionEnd const& known : cluster.state().transactions) {
        kafka::TransactionSnapshot const& is = known.is;
        if (known.transactional_id != arguments.transactional_id)
            continue;
        // Also of one that is over.
        bool const begun = is.start != sim::Instant{};
        sim::Instant const wall = wall_of(cluster, known.broker);
        rows.push_back({std::to_string(known.broker.value), known.transactional_id,
                        std::to_string(is.producer_id.value), std::to_string(is.producer_epoch),
                        std::string(to_string(is.state)), std::to_string(is.timeout.ms()),
                        begun ? std::to_string(is.start.ms()) : "None",
                        begun ? std::to_string(wall.ms() - is.start.ms()) : "None",
                        list_of(cluster, is.partitions)});
    }
    if (rows.empty()) {
        fmt::print(stderr,
                   "Failed to describe transaction state of transactional-id `{0}`: "
                   "DescribeTransactions request for transactionalId `{0}` failed because the ID "
                   "could not be found. Enable debug logging for additional detail.\n",
                   arguments.transactional_id);
        return ExitCode::violated;
    }
    print(arguments, "describe",
          {"CoordinatorId", "TransactionalId", "ProducerId", "ProducerEpoch", "TransactionState",
           "TransactionTimeoutMs", "CurrentTransactionStartTimeMs", "TransactionDurationMs",
           "TopicPartitions"},
          rows);
    return ExitCode::held;
}

// Nothing: there is no such partition. Kafka's tool looks for it until its time is over.
std::optional<TopicPartition> named_partition(Cluster const& cluster,
                                              TransactionsArguments const& arguments)
{
    auto const number = static_cast<std::int32_t>(read_seed("--partition", arguments.partition));
    auto const topic = cluster.image().topic(std::string_view(arguments.topic));
    if (!topic || number >= topic->partition_count())
        return std::nullopt;
    return TopicPartition{topic->id(), number};
}

void check_partition_is_named(TransactionsArguments const& arguments)
{
    if (arguments.topic.empty() || arguments.partition.empty())
        throw usage_error("this subcommand needs --topic and --partition");
    read_seed("--partition", arguments.partition);
}

ExitCode never_found(std::string_view failed, TransactionsArguments const& arguments,
                     std::string_view where = {})
{
    fmt::print(stderr,
               "Failed to {} for partition {}-{}{}: Call(callName=describeProducers(api=METADATA)) "
               "timed out. Enable debug logging for additional detail.\n",
               failed, arguments.topic, arguments.partition, where);
    return ExitCode::violated;
}

std::string or_none(kafka::Offset offset)
{
    return offset == kafka::no_offset ? "None" : std::to_string(offset.value);
}

ExitCode describe_producers(TransactionsArguments const& arguments)
{
    check_partition_is_named(arguments);
    SavedCluster const opened = replay_saved_run(arguments, "kafka-transactions");
    Cluster& cluster = *opened.cluster;
    std::optional<TopicPartition> const id = named_partition(cluster, arguments);
    if (!id)
        return never_found("describe producers", arguments, " on leader");
    auto const leader =
        arguments.broker.empty()
            ? leader_of(cluster, *id)
            : kafka::view::running_replica(
                  cluster,
                  BrokerId{static_cast<std::int32_t>(read_seed("--broker-id", arguments.broker))},
                  *id);
    std::vector<TxnRow> rows;
    if (leader)
        for (ProducerEntry const& entry : producers(cluster, *leader))
            rows.push_back(
                {std::to_string(entry.producer_id.value), std::to_string(entry.epoch),
                 std::to_string(entry.coordinator_epoch),
                 std::to_string(entry.last() != nullptr ? entry.last()->last_sequence : -1),
                 std::to_string(entry.last_timestamp.ms()), or_none(entry.txn_first_offset)});
    print(arguments, "describe-producers",
          {"ProducerId", "ProducerEpoch", "LatestCoordinatorEpoch", "LastSequence", "LastTimestamp",
           "CurrentTransactionStartOffset"},
          rows);
    return leader ? ExitCode::held : ExitCode::violated;
}

// What FindHangingTransactionsCommand says of a search without bounds; empty: it has some.
char const* unbounded(TransactionsArguments const& arguments)
{
    if (arguments.topic.empty() && arguments.broker.empty())
        return "The `find-hanging` command requires either --topic or --broker-id to limit the "
               "scope of the search";
    if (!arguments.partition.empty() && arguments.topic.empty())
        return "The --partition argument requires --topic to be provided";
    return nullptr;
}

// FindHangingTransactionsCommand: open for longer than any transaction may be, and no coordinator
// knows of it. Of a broker all its replicas are asked, else the leaders.
ExitCode find_hanging(TransactionsArguments const& arguments)
{
    if (char const* const wrong = unbounded(arguments)) {
        fmt::print(stderr, "{}\n", wrong);
        return ExitCode::violated;
    }
    SavedCluster const opened = replay_saved_run(arguments, "kafka-transactions");
    Cluster& cluster = *opened.cluster;
    auto const number = [](char const* option, std::string const& text) {
        return static_cast<std::int64_t>(read_seed(option, text));
    };
    std::int64_t const timeout_ms =
        (arguments.max_transaction_timeout.empty()
             ? 15
             : number("--max-transaction-timeout", arguments.max_transaction_timeout)) *
        60'000;
    std::optional<BrokerId> broker;
    if (!arguments.broker.empty())
        broker = BrokerId{static_cast<std::int32_t>(number("--broker-id", arguments.broker))};
    std::optional<TopicPartition> only;
    if (!arguments.partition.empty()) {
        only = named_partition(cluster, arguments);
        if (!only)
            return never_found("describe producers", arguments);
    } else if (!arguments.topic.empty() &&
               !cluster.image().topic(std::string_view(arguments.topic))) {
        fmt::print(stderr,
                   "Failed to describe 1 topics: {}. Enable debug logging for additional detail.\n",
                   exception_message(kafka::Error::unknown_topic_or_partition));
        return ExitCode::violated;
    }
    std::vector<TransactionEnd> const transactions = cluster.state().transactions;
    std::vector<TxnRow> rows;
    cluster.image().for_each_partition([&](TopicPartition id, PartitionRegistration const& is) {
        if (!arguments.topic.empty() && cluster.names().topic(id.topic) != arguments.topic)
            return;
        if ((only && id != *only) || (broker && !is.has_replica(*broker)))
            return;
        auto const asked =
            broker ? kafka::view::running_replica(cluster, *broker, id) : leader_of(cluster, id);
        if (!asked)
            return;
        std::int64_t const now_ms = wall_of(cluster, asked->broker).ms();
        for (ProducerEntry const& entry : producers(cluster, *asked)) {
            std::int64_t const open_ms = now_ms - entry.last_timestamp.ms();
            if (!entry.in_transaction() || open_ms <= timeout_ms)
                continue;
            bool const known = std::any_of(
                transactions.begin(), transactions.end(), [&](TransactionEnd const& one) {
                    return one.is.producer_id == entry.producer_id &&
                           one.is.producer_epoch == entry.epoch &&
                           std::ranges::count(one.is.partitions, id) != 0;
                });
            if (!known)
                rows.push_back(
                    {cluster.names().topic(id.topic), std::to_string(id.partition),
                     std::to_string(entry.producer_id.value), std::to_string(entry.epoch),
                     std::to_string(entry.coordinator_epoch),
                     std::to_string(entry.txn_first_offset.value),
                     std::to_string(entry.last_timestamp.ms()), std::to_string(open_ms / 60'000)});
        }
    });
    print(arguments, "find-hanging",
          {"Topic", "Partition", "ProducerId", "ProducerEpoch", "CoordinatorEpoch", "StartOffset",
           "LastTimestamp", "Duration(min)"},
          rows);
    return ExitCode::held;
}

// AbortTransactionCommand, by --start-offset: a marker of the producer's epoch, written by the
// leader as if its coordinator had asked.
ExitCode abort(TransactionsArguments const& arguments)
{
    if (arguments.start_offset.empty())
        throw usage_error("kafka-transactions abort needs --start-offset",
                          "use the offset shown by find-hanging or describe-producers");
    check_partition_is_named(arguments);
    SavedCluster const opened = replay_to_change(arguments, "kafka-transactions");
    Cluster& cluster = *opened.cluster;
    std::optional<TopicPartition> const named = named_partition(cluster, arguments);
    if (!named)
        return never_found("validate producer state", arguments);
    TopicPartition const id = *named;
    auto const start =
        static_cast<std::int64_t>(read_seed("--start-offset", arguments.start_offset));
    auto const leader = leader_of(cluster, id);
    ProducerEntry const* found = nullptr;
    if (leader)
        for (ProducerEntry const& entry : producers(cluster, *leader))
            if (entry.txn_first_offset == kafka::Offset{start})
                found = &entry;
    if (found == nullptr) {
        fmt::print(stderr,
                   "Could not find any open transactions starting at offset {} on partition {}\n",
                   start, cluster.image().name_of(id));
        return ExitCode::violated;
    }
    kafka::AbortTransaction request;
    request.leader = *cluster.broker_node(leader->broker);
    request.marker.producer_id = found->producer_id;
    request.marker.producer_epoch = found->epoch;
    request.marker.coordinator_epoch = std::max(found->coordinator_epoch, 0);
    request.marker.partitions = {id};
    kafka::AdminResult const* const result = ask(cluster, request);
    if (result == nullptr || result->error != kafka::Error::none) {
        fmt::print(stderr, "{}\n",
                   result == nullptr ? std::string("Timeout") : to_string(result->error));
        return ExitCode::violated;
    }
    return ExitCode::held;
}

}  // namespace

static ExitCode kafka_transactions(TransactionsArguments const& arguments)
{
    if (arguments.action.empty())
        throw usage_error("kafka-transactions needs a subcommand",
                          "use list, describe, describe-producers, find-hanging or abort");
    std::string_view const action =
        choose("kafka-transactions", arguments.action,
               {"list", "describe", "describe-producers", "find-hanging", "abort"});
    if (action == "list")
        return list_transactions(arguments);
    if (action == "describe")
        return describe(arguments);
    if (action == "describe-producers")
        return describe_producers(arguments);
    if (action == "find-hanging")
        return find_hanging(arguments);
    return abort(arguments);
}

static void kafka_transactions_options(Options& options, TransactionsArguments& a)
{
    options.value(
        "ACTION", a.action, "list|describe|describe-producers|find-hanging|abort",
        "Choose the subcommand. An abort is simulated and does not modify the saved run.");
    options.value("--transactional-id", a.transactional_id, "ID",
                  "With describe, select this transactional ID.");
    options.value("--topic", a.topic, "NAME",
                  "Select the topic for describe-producers, abort or find-hanging. find-hanging "
                  "needs either this option or --broker-id.");
    options.value("--partition", a.partition, "N", "Select this partition of --topic.");
    options.value("--broker-id", a.broker, "ID",
                  "With find-hanging, search only partitions on this broker. With "
                  "describe-producers, query this broker's replica.");
    options.value("--max-transaction-timeout", a.max_transaction_timeout, "MINUTES",
                  "With find-hanging, set the maximum transaction timeout (default: 15).");
    options.value("--duration-filter", a.duration_filter, "MS",
                  "With list, show only transactions that have been open for longer than this.");
    options.value("--transactional-id-pattern", a.id_pattern, "REGEX",
                  "With list, show only transactional IDs that match this pattern.");
    options.value("--start-offset", a.start_offset, "N",
                  "With abort, select the transaction that starts at this offset.");
    add_run_folder(options, a);
}

Subcommand kafka_transactions_verb() { return {kafka_transactions_options, kafka_transactions}; }

}  // namespace odradek::cli
