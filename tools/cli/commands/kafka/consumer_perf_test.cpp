// `odradek kafka-consumer-perf-test`: what kafka-consumer-perf-test.sh would print of a simulated
// cluster. Facts from Kafka's ConsumerPerformance.
#include <cstdio>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/text/civil_date.h"
#include "tools/cli/commands/kafka/perf_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

// As SimpleDateFormat writes UTC: each run of a letter is a number with so many digits.
std::string date_text(std::string const& pattern, sim::Instant time)
{
    std::int64_t const ms = epoch_ms(time);
    kafka::CivilDate const date = kafka::civil_date(ms / 86'400'000);
    std::string text;
    for (std::size_t i = 0; i < pattern.size();) {
        std::size_t const end = std::min(pattern.find_first_not_of(pattern[i], i), pattern.size());
        auto const digits = static_cast<int>(end - i);
        auto const add = [&](std::int64_t number) {
            text += fmt::format("{:0{}}", number, digits);
        };
        switch (pattern[i]) {
        case 'y':
            add(date.year);
            break;
        case 'M':
            add(date.month);
            break;
        case 'd':
            add(date.day);
            break;
        case 'H':
            add(ms / 3'600'000 % 24);
            break;
        case 'm':
            add(ms / 60'000 % 60);
            break;
        case 's':
            add(ms / 1000 % 60);
            break;
        case 'S':
            add(ms % 1000);
            break;
        default:
            if ((pattern[i] >= 'a' && pattern[i] <= 'z') ||
                (pattern[i] >= 'A' && pattern[i] <= 'Z'))
                throw usage_error(
                    fmt::format("--date-format: the pattern letter \"{}\" is not supported",
                                pattern[i]),
                    "use y, M, d, H, m, s or S");
            text += pattern.substr(i, end - i);
        }
        i = end;
    }
    return text;
}

double megabytes(std::uint64_t bytes) { return static_cast<double>(bytes) / (1024.0 * 1024.0); }

// 0 where Java would print Infinity or NaN.
double per_second(double amount, std::int64_t ms)
{
    return ms > 0 ? amount * 1000.0 / static_cast<double>(ms) : 0;
}

struct Consumed {
    std::uint64_t records{0};
    std::uint64_t bytes{0};
};

// ConsumerPerfRebListener: how long it had no partition.
class JoinTime {
public:
    explicit JoinTime(sim::Instant start) : since_(start) {}

    void see(kafka::Observation const& observation, std::uint32_t client, sim::Instant now)
    {
        if (auto const* assigned = get_if<kafka::PartitionsAssigned>(&observation)) {
            if (assigned->client != client)
                return;
            if (owned_ == 0)
                all_ms_ += (now - since_).ms();
            owned_ = assigned->owned.size();
        } else if (auto const* revoked = get_if<kafka::PartitionsRevoked>(&observation)) {
            if (revoked->client == client)
                gone(revoked->partitions.size(), now);
        } else if (auto const* lost = get_if<kafka::PartitionsLost>(&observation)) {
            if (lost->client == client)
                gone(lost->partitions.size(), now);
        }
    }
    std::int64_t ms() const { return all_ms_; }

private:
    void gone(std::size_t partitions, sim::Instant now)
    {
        owned_ -= std::min(owned_, partitions);
        if (owned_ == 0)
            since_ = now;
    }

    sim::Instant since_;
    std::size_t owned_{0};
    std::int64_t all_ms_{0};
};

std::vector<std::pair<std::string, Json>> workloads_of(PerfArguments const& arguments,
                                                       std::int64_t records)
{
    PerfArguments const& perf = arguments;
    Json config = perf_properties(perf.properties_file, perf.properties);
    config["auto.offset.reset"] = perf.from_latest ? "latest" : "earliest";
    config["max.partition.fetch.bytes"] = read_whole("--fetch-size", perf.fetch_size, "1048576");
    std::vector<std::pair<std::string, Json>> workloads;
    std::string start = arguments.at.empty() ? "5s" : arguments.at;
    if (perf.cluster.empty()) {
        // There is nothing to be read yet: it is written first, and there is time enough for it.
        std::int64_t const size = read_whole("--record-size", perf.record_size, "100");
        workloads.emplace_back("writer", Json{{"type", "producer"},
                                              {"topic", arguments.topic},
                                              {"start", "5s"},
                                              {"rate", "unlimited"},
                                              {"records", records},
                                              {"key", {{"gen", "none"}}},
                                              {"value", {{"gen", "letters"}, {"size", size}}}});
        if (arguments.at.empty())
            start = fmt::format("{}s", 10 + records * (size + 50) / 4'000'000);
    }
    std::string const group =
        arguments.groups.empty() ? std::string{"perf-consumer"} : arguments.groups.front();
    workloads.emplace_back("perf-consumer", Json{{"type", "consumer-group"},
                                                 {"group", group},
                                                 {"topics", Json::array({arguments.topic})},
                                                 {"start", start},
                                                 {"config", config}});
    return workloads;
}

}  // namespace

static ExitCode kafka_consumer_perf_test(PerfArguments const& arguments)
{
    PerfArguments const& perf = arguments;
    if (arguments.topic.empty())
        throw usage_error("Missing required argument \"[topic]\"");
    if (perf.print_metrics)
        throw usage_error("--print-metrics is not simulated",
                          "use `odradek run -v` for detailed metrics");
    auto const records = static_cast<std::uint64_t>(read_whole("--num-records", perf.records, {}));
    std::int64_t const interval = read_whole("--reporting-interval", perf.interval, {});
    std::int64_t const timeout = read_whole("--timeout", perf.timeout, {});
    PerfCluster const perf_test =
        perf_cluster("kafka-consumer-perf-test", arguments, arguments.topic,
                     workloads_of(arguments, static_cast<std::int64_t>(records)));
    kafka::Cluster& cluster = *perf_test.cluster;

    if (!perf.hide_header)
        fmt::print("{}, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, "
                   "rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec\n",
                   perf.detailed ? "time, threadId" : "start.time, end.time");
    while (!cluster.running(perf_test.node))
        if (!cluster.step())
            throw UserError{ExitCode::invalid,
                            perf.cluster,
                            "the scenario ends before the time given by --at",
                            {}};
    sim::Instant const start = cluster.now();
    sim::Instant last_consumed = start;
    sim::Instant last_report = start;
    JoinTime joins(start);
    std::int64_t reported_joins = 0;
    Consumed read;
    Consumed reported;
    auto const report = [&](sim::Instant now) {
        std::int64_t const elapsed = (now - last_report).ms();
        std::int64_t const joined = joins.ms() - reported_joins;
        double const mb = megabytes(read.bytes - reported.bytes);
        auto const count = static_cast<double>(read.records - reported.records);
        if (perf.detailed)
            fmt::print("{}, 0, {:.4f}, {:.4f}, {}, {:.4f}, {}, {}, {:.4f}, {:.4f}\n",
                       date_text(perf.date_format, now), megabytes(read.bytes),
                       per_second(mb, elapsed), read.records, per_second(count, elapsed), joined,
                       elapsed - joined, per_second(mb, elapsed - joined),
                       per_second(count, elapsed - joined));
        reported_joins = joins.ms();
        last_report = now;
        reported = read;
    };
    while (read.records < records && (cluster.now() - last_consumed).ms() <= timeout &&
           cluster.step()) {
        sim::Instant const now = cluster.now();
        for (kafka::Observation const& observation : cluster.observations()) {
            joins.see(observation, perf_test.client, now);
            auto const* consumed = get_if<kafka::RecordsConsumed>(&observation);
            if (consumed == nullptr || consumed->client != perf_test.client ||
                read.records >= records)
                continue;
            last_consumed = now;
            for (kafka::BatchRef const& batch : consumed->batches)
                for (std::int32_t place = 0; place < batch->record_count; ++place) {
                    kafka::Offset const offset = batch->offset(place);
                    if (offset < consumed->from || offset >= consumed->to)
                        continue;
                    ++read.records;
                    read.bytes +=
                        static_cast<std::uint64_t>(std::max(batch->key_bytes(place), 0) +
                                                   std::max(batch->value_bytes(place), 0));
                    if ((now - last_report).ms() >= interval)
                        report(now);
                }
        }
    }
    sim::Instant const end = cluster.now();
    if (read.records < records)
        fmt::print("WARNING: Exiting before consuming the expected number of {}: timeout ({} ms) "
                   "exceeded. You can use the --timeout option to increase the timeout.\n",
                   perf_test.version() >= kafka::KafkaVersion{4, 2} ? "records" : "messages",
                   timeout);
    std::int64_t const elapsed = (end - start).ms();
    std::int64_t const fetching = elapsed - joins.ms();
    if (!perf.detailed)
        fmt::print("{}, {}, {:.4f}, {:.4f}, {}, {:.4f}, {}, {}, {:.4f}, {:.4f}\n",
                   date_text(perf.date_format, start), date_text(perf.date_format, end),
                   megabytes(read.bytes), per_second(megabytes(read.bytes), elapsed), read.records,
                   per_second(static_cast<double>(read.records), elapsed), joins.ms(), fetching,
                   per_second(megabytes(read.bytes), fetching),
                   per_second(static_cast<double>(read.records), fetching));
    return ExitCode::held;
}

static void kafka_consumer_perf_test_options(Options& options, PerfArguments& a)
{
    options.value("--topic", a.topic, "NAME", "Consume from this topic.");
    options.value("--num-records,--messages", a.records, "N", "Consume this many records.");
    options.value("--record-size", a.record_size, "BYTES",
                  "Set the size of the records that are generated when --cluster is not given "
                  "(default: 100).");
    options.value("--group", a.groups, "NAME", "Use this consumer group (default: perf-consumer).");
    options.value("--fetch-size", a.fetch_size, "BYTES",
                  "Set max.partition.fetch.bytes (default: 1048576).");
    options.flag("--from-latest", a.from_latest,
                 "Start at the latest offset if the group has no committed offset.");
    options.value("--socket-buffer-size", a.socket_buffer_size, "BYTES",
                  "Ignored; accepted for compatibility with Kafka.");
    options.several("--command-property", a.properties, "NAME=VALUE...",
                    "Set consumer configuration properties.");
    options.value("--consumer.config,--command-config", a.properties_file, "FILE",
                  "Read consumer configuration from a properties file.");
    options.flag("--show-detailed-stats", a.detailed,
                 "Print statistics for each reporting interval.");
    options.value("--timeout", a.timeout, "MS",
                  "Stop if no record arrives within this time (default: 10000).");
    options.value(
        "--date-format", a.date_format, "PATTERN",
        "Format times with this Java SimpleDateFormat pattern (default: yyyy-MM-dd HH:mm:ss:SSS).");
    options.flag("--hide-header", a.hide_header, "Omit the header line.");
    add_perf_cluster(options, a);
}

Subcommand kafka_consumer_perf_test_verb()
{
    return {kafka_consumer_perf_test_options, kafka_consumer_perf_test};
}

}  // namespace odradek::cli
