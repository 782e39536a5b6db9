#include "tools/cli/commands/kafka/perf_cluster.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdio>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/scenario/reader.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/java_properties.h"
#include "tools/cli/runner/loading/load.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

// Small real servers in a rack: what the tool says could have been measured.
ScenarioText own_cluster(std::string const& name, std::string const& kafka)
{
    Json const scenario{
        {"version", 1},
        {"name", name},
        {"run", {{"kafka", kafka.empty() ? "4.0" : kafka}, {"seed", 1}, {"duration", "100h"}}},
        {"cluster",
         {{"controllers", {{"mode", "kraft"}, {"count", 1}}},
          {"brokers", {{"count", 3}, {"machine", Json::object()}}},
          {"config", {{"num.partitions", 6}, {"default.replication.factor", 3}}}}},
        {"network", {{"default", {{"latency", "100us"}}}}},
        {"topics", Json::object()},
        {"workloads", Json::object()}};
    return {name, scenario.dump()};
}

// Says what is wrong with what was typed, if `warns` also what has no effect.
kafka::Scenario read_variant(ScenarioText const& text, kafka::ReadOptions const& options,
                             bool warns)
{
    kafka::ReadResult read = read_text(text, options);
    if (read.has_errors()) {
        fmt::print(stderr, "{}", kafka::render(read.diagnostics));
        throw UserError{ExitCode::invalid, text.name, "the scenario is invalid", {}};
    }
    for (kafka::Diagnostic const& warning : read.diagnostics)
        if (warns && warning.file == "--set")
            fmt::print(stderr, "odradek: {}{}{}\n", warning.message,
                       warning.suggestion.empty() ? "" : "; ", warning.suggestion);
    return std::move(read.variants.front());
}

void add_property(Json& properties, std::string const& name, std::string const& value)
{
    static constexpr std::array<std::string_view, 7> only_real{
        "bootstrap.servers", "client.id",          "key.serializer", "value.serializer",
        "key.deserializer",  "value.deserializer", "group.id"};
    if (std::find(only_real.begin(), only_real.end(), name) == only_real.end())
        properties[name] = value;
}

}  // namespace

void add_perf_cluster(Options& options, PerfArguments& a)
{
    options.value("--bootstrap-server", a.bootstrap, "ADDRESS",
                  "Ignored; the cluster is simulated.");
    options.value("--cluster", a.cluster, "FILE",
                  "Run against this scenario, including its workloads and faults (default: three "
                  "brokers without faults).");
    options.value("--kafka", a.kafka, "VERSION",
                  "Set the Kafka version of the default cluster (default: 4.0).");
    options.value(
        "--seed", a.seed, "N",
        "Use this seed, in decimal or 0x hexadecimal (default: the scenario's seed, or 1).");
    options.set(a);
    options.value("--at", a.at, "TIME", "Start the client at this simulated time (default: 5s).");
    options.value("--reporting-interval", a.interval, "MS",
                  "Print progress at this interval (default: 5000).");
    options.flag("--print-metrics", a.print_metrics,
                 "Not supported; using this option is an error.");
}

PerfCluster perf_cluster(std::string const& tool, PerfArguments const& arguments,
                         std::string const& topic,
                         std::vector<std::pair<std::string, Json>> workloads)
{
    std::string const& file = arguments.cluster;
    if (!file.empty() && !arguments.kafka.empty())
        throw usage_error("--kafka cannot be combined with --cluster",
                          "change the scenario's version with --set /run/kafka=4.4");
    ScenarioText const text =
        file.empty() ? own_cluster(tool, arguments.kafka) : find_scenario(file);
    kafka::ReadOptions options;
    options.set = arguments.set;
    options.lenient_config = true;
    kafka::Scenario const before = read_variant(text, options, false);
    bool const known = std::any_of(before.topics.begin(), before.topics.end(),
                                   [&](kafka::Topic const& one) { return one.name == topic; });
    if (!known)
        options.set.push_back(fmt::format("/topics/{}={{}}", topic));
    for (auto& [name, workload] : workloads) {
        // Where servers take time, the tool does, too; it has been started just now. When they are
        // on a laptop, so is it.
        if (before.cluster.has_machines()) {
            workload["machine"] = {{"warm", false}};
            if (auto const& servers = before.cluster.brokers.machine;
                servers && !servers->host.empty())
                workload["machine"]["host"] = servers->host;
        } else {
            workload.erase("processingPerRecord");
        }
        options.set.push_back(fmt::format("/workloads/{}={}", name, workload.dump()));
    }
    auto const scenario =
        std::make_shared<kafka::Scenario const>(read_variant(text, options, !arguments.quiet));
    std::uint64_t const seed = arguments.seed.empty() ? scenario->run.seed.value_or(1)
                                                      : read_seed("--seed", arguments.seed);

    PerfCluster made;
    made.cluster = std::make_unique<kafka::Cluster>(scenario, seed);
    std::string const name = workloads.back().first + "[0]";
    while (made.cluster->names().client(made.client) != name)
        ++made.client;
    made.node = made.cluster->clients().at(made.client);
    return made;
}

Json perf_properties(std::string const& file, std::vector<std::string> const& given)
{
    Json properties = Json::object();
    if (!file.empty())
        for (auto const& [name, value] :
             read_java_properties(decode_java_properties(read_file(file)), file)) {
            // ConfigDef.parseType: blanks at the end do not count.
            std::size_t const last = value.find_last_not_of(" \t");
            add_property(properties, name, value.substr(0, last + 1));
        }
    for (std::string const& one : given) {
        std::size_t const equals = one.find('=');
        if (equals == std::string::npos)
            throw usage_error(fmt::format("Invalid property: {}", one),
                              "use NAME=VALUE, such as acks=all");
        add_property(properties, one.substr(0, equals), one.substr(equals + 1));
    }
    return properties;
}

std::int64_t read_whole(std::string_view option, std::string const& value, std::string otherwise)
{
    std::string const& text = value.empty() ? otherwise : value;
    std::int64_t number = 0;
    auto const [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (text.empty())
        throw usage_error(fmt::format("argument {} is required", option));
    if (error != std::errc{} || end != text.data() + text.size())
        throw usage_error(fmt::format("{} must be an integer, not \"{}\"", option, text));
    if (number <= 0)
        throw usage_error(fmt::format("{} should be greater than zero.", option));
    return number;
}

}  // namespace odradek::cli
