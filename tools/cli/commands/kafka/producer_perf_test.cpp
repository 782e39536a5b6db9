// `odradek kafka-producer-perf-test`: what kafka-producer-perf-test.sh would print of a simulated
// cluster. Facts from Kafka's ProducerPerformance.
#include <charconv>
#include <cstdio>
#include <optional>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/analysis/view/nodes.h"
#include "model/base/observations/clients.h"
#include "model/client/producer/perf_report.h"
#include "tools/cli/commands/kafka/perf_cluster.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;
using kafka::PerfWindow;

double read_throughput(std::string const& text)
{
    double rate = 0;
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), rate);
    if (text.empty())
        throw usage_error("argument --throughput is required",
                          "give the number of records per second, or -1 for no limit");
    if (error != std::errc{} || end != text.data() + text.size() || rate == 0)
        throw usage_error(fmt::format("--throughput must be a number, not \"{}\"", text),
                          "give the number of records per second, or -1 for no limit");
    return rate;
}

// What is between the delimiters, as one of which each value is drawn.
Json payloads_of(PerfArguments const& perf)
{
    std::string const text = read_file(perf.payload_file);
    std::string const delimiter =
        perf.payload_delimiter == "\\n" ? std::string{"\n"} : perf.payload_delimiter;
    if (text.empty() || delimiter.empty())
        throw UserError{ExitCode::io, perf.payload_file, "the file contains no payloads", {}};
    std::string picks;
    std::size_t count = 0;
    for (std::size_t begin = 0; begin < text.size(); ++count) {
        std::size_t const end = std::min(text.find(delimiter, begin), text.size());
        picks += count == 0 ? "" : "|";
        for (char const c : text.substr(begin, end - begin))
            picks += c == '|' || c == '}' || c == '\\' ? std::string{'\\', c} : std::string{c};
        begin = end + delimiter.size();
    }
    fmt::print("Reading payloads from: {}\nNumber of records read: {}\n", perf.payload_file, count);
    return {{"text", "{pick:" + picks + "}"}};
}

Json value_of(PerfArguments const& perf)
{
    int const ways = (perf.record_size.empty() ? 0 : 1) + (perf.payload_file.empty() ? 0 : 1) +
                     (perf.payload_monotonic ? 1 : 0);
    if (ways != 1)
        throw usage_error(
            "exactly one of --record-size, --payload-file and --payload-monotonic is required");
    if (perf.payload_monotonic)
        return {{"text", "{number}"}};
    if (!perf.payload_file.empty())
        return payloads_of(perf);
    return {{"gen", "letters"}, {"size", read_whole("--record-size", perf.record_size, {})}};
}

// Kafka's tool draws each letter of each record, which takes it longer than to send it. Measured by
// itself, on a core of speed 1.
std::string time_to_draw(PerfArguments const& perf)
{
    constexpr std::int64_t ns_of_ten_letters = 36;
    std::int64_t const letters =
        perf.record_size.empty() ? 0 : read_whole("--record-size", perf.record_size, {});
    return fmt::format("{}ns", letters * ns_of_ten_letters / 10);
}

Json workload_of(PerfArguments const& arguments, std::int64_t records)
{
    PerfArguments const& perf = arguments;
    double const throughput = read_throughput(perf.throughput);
    Json workload{
        {"type", "producer"},
        {"topic", arguments.topic},
        {"start", arguments.at.empty() ? "5s" : arguments.at},
        {"rate", throughput < 0 ? "unlimited" : fmt::format("{}/s", throughput)},
        {"records", records},
        {"key", {{"gen", "none"}}},
        {"value", value_of(perf)},
        {"processingPerRecord", time_to_draw(perf)},
        {"reportingInterval", "0ms"},  // Of each acknowledgement: intervals are made here.
        {"config", perf_properties(perf.properties_file, perf.properties)}};
    Json& config = workload["config"];
    if (!arguments.transactional_id.empty())
        config["transactional.id"] = arguments.transactional_id;
    else if (!perf.transaction_duration.empty() && !config.contains("transactional.id"))
        config["transactional.id"] = "performance-producer";
    if (config.contains("transactional.id"))
        workload["transactions"] = {
            {"records", records},
            {"within", fmt::format("{}ms", read_whole("--transaction-duration-ms",
                                                      perf.transaction_duration, "3000"))}};
    return workload;
}

// ProducerPerformance.Stats: a window is over with the first acknowledgement behind its end.
class Windows {
public:
    Windows(sim::Instant start, sim::Duration length) : length_(length) { window_.start = start; }

    std::optional<PerfWindow> add(PerfWindow const& acknowledged)
    {
        window_.records += acknowledged.records;
        window_.bytes += acknowledged.bytes;
        window_.latency_sum_us += acknowledged.latency_sum_us;
        window_.latency_max_us = std::max(window_.latency_max_us, acknowledged.latency_max_us);
        window_.end = acknowledged.end;
        if (window_.end - window_.start < length_)
            return std::nullopt;
        PerfWindow next;
        next.start = window_.end;
        return std::exchange(window_, next);
    }

private:
    sim::Duration length_;
    PerfWindow window_;
};

}  // namespace

static ExitCode kafka_producer_perf_test(PerfArguments const& arguments)
{
    PerfArguments const& perf = arguments;
    if (arguments.topic.empty())
        throw usage_error("argument --topic is required");
    if (perf.print_metrics)
        throw usage_error("--print-metrics is not simulated",
                          "use `odradek run -v` for detailed metrics");
    std::int64_t const records = read_whole("--num-records", perf.records, {});
    std::int64_t const warmup =
        perf.warmup_records.empty() ? 0 : read_whole("--warmup-records", perf.warmup_records, {});
    if (warmup >= records)
        throw usage_error("--warmup-records must be less than --num-records");
    sim::Duration const interval{read_whole("--reporting-interval", perf.interval, {}) * 1'000'000};
    PerfCluster const perf_test =
        perf_cluster("kafka-producer-perf-test", arguments, arguments.topic,
                     {{"perf-producer", workload_of(arguments, records)}});
    kafka::Cluster& cluster = *perf_test.cluster;

    if (warmup > 0)
        fmt::print("Warmup first {} records. Steady state results will print after the complete "
                   "test summary.\n",
                   warmup);
    auto const statistics = [&]() -> kafka::ProducerStatistics const& {
        return *kafka::view::client(cluster, perf_test.node).producer;
    };
    std::optional<Windows> windows;
    std::optional<kafka::ProducerStatistics> warm;  // As it was when the warm-up was over.
    std::size_t seen = 0;
    bool finished = false;
    while (!finished && cluster.step()) {
        for (kafka::Observation const& observation : cluster.observations())
            if (auto const* done = get_if<kafka::ClientFinished>(&observation))
                finished = finished || done->client == perf_test.client;
        kafka::ProducerStatistics const& now = statistics();
        for (; seen < now.windows.size(); ++seen) {
            if (!windows)
                windows.emplace(now.started, interval);
            if (auto const window = windows->add(now.windows[seen]))
                fmt::print("{}\n", perf_window(*window));
        }
        if (warmup > 0 && !warm && now.records_acknowledged >= static_cast<std::uint64_t>(warmup)) {
            warm = now;
            windows.emplace(now.last_acknowledged, interval);
            fmt::print("In steady state.\n");
        }
    }
    kafka::PerfTotal total = total_of(statistics());
    fmt::print("{}\n", perf_total(perf_test.version(), total));
    if (warm) {
        total.latency = total.latency.since(warm->latency);
        total.bytes -= warm->bytes_acknowledged;
        total.elapsed = statistics().last_acknowledged - warm->last_acknowledged;
        total.steady_state = true;
        fmt::print("{}\n", perf_total(perf_test.version(), total));
    }
    if (!finished)
        fmt::print(stderr, "the scenario ended before all sends completed\n");
    return ExitCode::held;
}

static void kafka_producer_perf_test_options(Options& options, PerfArguments& a)
{
    options.value("--topic", a.topic, "NAME", "Produce to this topic.");
    options.value("--num-records", a.records, "N", "Produce this many records.");
    options.value("--record-size", a.record_size, "BYTES", "Set the size of each record value.");
    options.flag("--payload-monotonic", a.payload_monotonic,
                 "Send increasing integers (0, 1, 2, ...) as values.");
    options.value("--payload-file", a.payload_file, "FILE",
                  "Pick values at random from this file.");
    options.value("--payload-delimiter", a.payload_delimiter, "TEXT",
                  "Split --payload-file at this delimiter (default: newline).");
    options.value("--throughput", a.throughput, "N",
                  "Limit the rate to N records per second, or use -1 for no limit.");
    options.several("--producer-props,--command-property", a.properties, "NAME=VALUE...",
                    "Set producer configuration properties, such as acks=all linger.ms=5.");
    options.value("--producer.config,--command-config", a.properties_file, "FILE",
                  "Read producer configuration from a properties file.");
    options.value("--transactional-id", a.transactional_id, "ID",
                  "Send records in transactions with this transactional.id.");
    options.value("--transaction-duration-ms", a.transaction_duration, "MS",
                  "Commit each transaction after this time (default: 3000).");
    options.value("--warmup-records", a.warmup_records, "N",
                  "Also print a steady-state summary that excludes the first N records.");
    add_perf_cluster(options, a);
}

Subcommand kafka_producer_perf_test_verb()
{
    return {kafka_producer_perf_test_options, kafka_producer_perf_test};
}

}  // namespace odradek::cli
