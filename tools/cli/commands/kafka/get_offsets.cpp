// `odradek kafka-get-offsets --run DIR --at TIME`: where partitions begin or end at a moment of a
// run, or which record is the first of a time or later, as their leaders say. Facts from Kafka's
// GetOffsetShell and TopicPartitionFilter.
#include <algorithm>
#include <charconv>
#include <cstdio>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/config/values.h"
#include "model/scenario/extensions.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct OffsetsArguments : RunFolderArguments {
    std::string topic;
    std::string partitions;
    std::string topic_partitions;
    std::string time;
    bool exclude_internal{false};
};

using Json = nlohmann::ordered_json;

UserError refused(std::string message)
{
    return {ExitCode::violated, {}, "Error occurred: " + std::move(message), {}};
}

template <class Number>
std::optional<Number> decimal(std::string_view text)
{
    Number number{};
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (text.empty() || error != std::errc{} || end != text.data() + text.size())
        return std::nullopt;
    return number;
}

std::int64_t read_timestamp(std::string const& text)
{
    static constexpr std::pair<std::string_view, std::int64_t> words[] = {
        {"latest", kafka::latest_timestamp},
        {"earliest", kafka::earliest_timestamp},
        {"max-timestamp", kafka::max_timestamp},
        {"earliest-local", kafka::earliest_local_timestamp},
        {"latest-tiered", kafka::latest_tiered_timestamp},
        {"earliest-pending-upload", kafka::earliest_pending_upload_timestamp},
    };
    for (auto const& [word, timestamp] : words)
        if (text == word)
            return timestamp;
    if (auto const number = decimal<std::int64_t>(text))
        return *number;
    throw refused(fmt::format(
        "Malformed time argument {}. Please use -1 or latest / -2 or earliest / -3 or "
        "max-timestamp / -4 or earliest-local / -5 or latest-tiered, or a specified long format "
        "timestamp",
        text));
}

// Topics by a pattern, and of each the partitions from `first` on and before `behind`.
struct Rule {
    TopicPattern topics;
    std::int32_t first{0};
    std::int32_t behind{2'147'483'647};
};

struct Filter {
    std::vector<Rule> rules;           // One of them has to hold,
    std::vector<std::int32_t> listed;  // and one of these has to be it; empty: any.

    bool allows(std::string const& topic, std::int32_t partition) const
    {
        bool const named =
            listed.empty() || std::find(listed.begin(), listed.end(), partition) != listed.end();
        return named && std::any_of(rules.begin(), rules.end(), [&](Rule const& rule) {
                   return rule.topics.matches(topic) && partition >= rule.first &&
                          partition < rule.behind;
               });
    }
};

// "orders:0-3": a pattern of topics, then a number, "from-", "-before", "from-before" or nothing.
Rule read_rule(std::string const& text)
{
    std::size_t const colon = text.find(':');
    Rule rule{TopicPattern(text.substr(0, colon))};
    if (colon == std::string::npos)
        return rule;
    std::string const part = text.substr(colon + 1);
    std::size_t const dash = part.find('-');
    auto const bound = [&](std::string const& digits, std::int32_t without) {
        if (digits.empty())
            return without;
        auto const number = decimal<std::int32_t>(digits);
        if (!number)
            throw refused("Invalid rule specification: " + text);
        return *number;
    };
    if (dash == std::string::npos) {
        if (part.empty())
            return rule;
        rule.first = bound(part, 0);
        rule.behind = rule.first + 1;
        return rule;
    }
    rule.first = bound(part.substr(0, dash), rule.first);
    rule.behind = bound(part.substr(dash + 1), rule.behind);
    return rule;
}

Filter read_filter(OffsetsArguments const& arguments)
{
    Filter filter;
    if (!arguments.topic_partitions.empty()) {
        if (!arguments.topic.empty() || !arguments.partitions.empty())
            throw refused("--topic-partitions cannot be used with --topic or --partitions");
        for (std::string_view const rule : kafka::split(arguments.topic_partitions, ','))
            filter.rules.push_back(read_rule(std::string(rule)));
        return filter;
    }
    filter.rules.push_back(Rule{TopicPattern(arguments.topic)});
    if (arguments.partitions.empty())
        return filter;
    for (std::string_view const item : kafka::split(arguments.partitions, ',')) {
        auto const number = decimal<std::int32_t>(item);
        if (!number)
            throw refused("--partitions expects a comma separated list of numeric partition ids, "
                          "but received: " +
                          arguments.partitions);
        filter.listed.push_back(*number);
    }
    return filter;
}

Json to_json(kafka::BrokerAnswer const& answer)
{
    auto const known = [](std::int64_t value) { return value < 0 ? Json(nullptr) : Json(value); };
    return {{"topic", answer.topic},
            {"partition", answer.partition},
            {"error", to_string(answer.error)},
            {"offset", known(answer.offset.value)},
            {"timestamp", known(answer.timestamp)},
            {"leaderEpoch", known(answer.leader_epoch.value)}};
}

// As its leader would answer, by the log that it has left.
kafka::BrokerAnswer answer_on_disk(SavedReal const& real, std::string const& topic,
                                   kafka::TopicPartition partition, std::int64_t timestamp)
{
    kafka::BrokerAnswer answer;
    answer.topic = topic;
    answer.partition = partition.partition;
    kafka::check::ReplicaEnd const* const leader = real.leader_of(partition);
    if (leader == nullptr) {
        answer.error = kafka::Error::leader_not_available;
        return answer;
    }
    if (timestamp < kafka::earliest_timestamp && kafka::uses_tiered_storage(real.scenario()))
        throw usage_error("this --time is not supported for a real run with tiered storage",
                          "use earliest, latest or a timestamp, or a simulated run");
    auto const take = [&](kafka::RecordBatch const& batch) {
        answer.offset = batch.base_offset;
        answer.timestamp = batch.max_timestamp.ms();
        answer.leader_epoch = batch.leader_epoch;
    };
    if (timestamp == kafka::latest_timestamp)
        answer.offset = leader->high_watermark;
    else if (timestamp == kafka::earliest_timestamp || timestamp == kafka::earliest_local_timestamp)
        answer.offset = leader->log_start;
    else if (timestamp == kafka::max_timestamp) {
        for (kafka::BatchRef const& batch : leader->batches)
            if (answer.offset == kafka::no_offset || batch->max_timestamp.ms() > answer.timestamp)
                take(*batch);
    } else if (timestamp >= 0) {
        for (kafka::BatchRef const& batch : leader->batches)
            if (answer.offset == kafka::no_offset && batch->max_timestamp.ms() >= timestamp)
                take(*batch);
    }
    return answer;
}

std::string name_of(kafka::BrokerAnswer const& answer)
{
    return fmt::format("{}-{}", answer.topic, answer.partition);
}

}  // namespace

static ExitCode kafka_get_offsets(OffsetsArguments const& arguments)
{
    Filter const filter = read_filter(arguments);
    std::int64_t const timestamp =
        read_timestamp(arguments.time.empty() ? std::string("latest") : arguments.time);
    bool const json = is_json(arguments.format);
    SavedCluster const opened = open_to_ask(arguments, "kafka-get-offsets");
    ClusterView const cluster = opened.view();
    kafka::ListOffsetsOrder order;
    std::vector<kafka::BrokerAnswer> answers;
    for (kafka::TopicView const& topic : topics_by_name(cluster)) {
        if (arguments.exclude_internal && is_internal_topic(topic.name()))
            continue;
        for (std::int32_t p = 0; p < topic.partition_count(); ++p)
            if (filter.allows(std::string(topic.name()), p)) {
                order.partitions.push_back({std::string(topic.name()), p, timestamp});
                if (opened.real)
                    answers.push_back(
                        answer_on_disk(*opened.real, topic.name(), {topic.id(), p}, timestamp));
            }
    }
    if (order.partitions.empty())
        throw refused("Could not match any topic-partitions with the specified filters");
    if (!opened.real)
        answers = ask_brokers(*opened.cluster, std::move(order));
    std::sort(answers.begin(), answers.end(),
              [](auto const& a, auto const& b) { return name_of(a) < name_of(b); });
    if (json) {
        Json list = Json::array();
        for (kafka::BrokerAnswer const& answer : answers)
            list.push_back(to_json(answer));
        fmt::print("{}", dump({{"schema", "odradek/kafka-get-offsets/1"},
                               {"answeredAtNs", opened.now().ns},
                               {"partitions", list}}));
        return ExitCode::held;
    }
    for (kafka::BrokerAnswer const& answer : answers)
        if (answer.error != kafka::Error::none)
            fmt::print(stderr, "Skip getting offsets for topic-partition {} due to error: {}\n",
                       name_of(answer), exception_text(answer));
        else if (answer.offset != kafka::no_offset)
            fmt::print("{}:{}:{}\n", answer.topic, answer.partition, answer.offset.value);
    return ExitCode::held;
}

static void kafka_get_offsets_options(Options& options, OffsetsArguments& a)
{
    options.value("--topic", a.topic, "PATTERN",
                  "Select topics whose whole name matches this pattern (default: all).");
    options.value("--partitions", a.partitions, "N,...", "Select these partitions of each topic.");
    options.value("--topic-partitions", a.topic_partitions, "PATTERN[:N|:N-M],...",
                  "Select topic patterns, each with an optional partition or range, instead of "
                  "using --topic and --partitions.");
    options.value(
        "--time", a.time, "latest|earliest|max-timestamp|MS",
        "Choose the offset to look up (default: latest). A timestamp in milliseconds finds the "
        "first record at or after that time; kafka-dump-log shows record timestamps. For tiered "
        "topics: earliest-local, latest-tiered and earliest-pending-upload.");
    options.flag("--exclude-internal-topics", a.exclude_internal, "Exclude internal topics.");
    add_run_folder(options, a);
}

Subcommand kafka_get_offsets_verb()
{
    return {kafka_get_offsets_options, kafka_get_offsets,
            "Examples:\n"
            "  odradek kafka-get-offsets --topic orders --run out/x/latest --at 35s\n"
            "  odradek kafka-get-offsets --topic-partitions orders:0-2 --time earliest \\\n"
            "      --run out/x/latest\n"
            "\n"
            "The command replays the saved run up to the --at time and queries the leaders.\n"
            "Partitions without a matching offset are omitted.\n"};
}

}  // namespace odradek::cli
