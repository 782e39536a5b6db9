// `odradek new`: a first scenario of the cluster that somebody has, or thinks of.
#include <cstdio>

#include <fmt/format.h>

#include "model/config/values.h"
#include "tools/new/plan.h"
#include "tools/run/load.h"
#include "tools/terminal/terminal.h"
#include "tools/text/user_error.h"
#include "tools/text/values.h"
#include "tools/text/whole_file.h"
#include "tools/verbs.h"

namespace odradek::cli {

namespace {

struct NewArguments : OutputArguments {
    std::string typed;
    std::vector<std::string> from;
    std::string name;
    std::string kafka;
    std::string brokers;
    std::string racks;
    std::string controllers;
    std::string topics;
    std::string replication_factor;
    std::string min_isr;
};

std::int32_t read_small(std::string_view option, std::string const& value)
{
    constexpr unsigned most = 1'000;
    unsigned const count = value.empty() ? 0 : read_count(option, value);
    if (count > most)
        throw usage_error(fmt::format("{}: {} exceeds the maximum of {}", option, count, most));
    return static_cast<std::int32_t>(count);
}

// "3", or their names: "az1,az2,az3".
std::vector<std::string> read_racks(std::string const& value)
{
    std::vector<std::string> racks;
    if (value.empty())
        return racks;
    if (!kafka::to_number(value)) {
        for (std::string_view const rack : kafka::split(value, ',')) {
            if (rack.empty())
                throw usage_error(fmt::format("--racks {}: a rack name must not be empty", value),
                                  "for example, --racks az1,az2,az3");
            racks.emplace_back(rack);
        }
        return racks;
    }
    for (std::int32_t i = 0; i < read_small("--racks", value); ++i)
        racks.push_back(fmt::format("rack-{}", i + 1));
    return racks;
}

}  // namespace

static ExitCode write_new(NewArguments const& arguments)
{
    Described described;
    for (std::string const& file : arguments.from)
        read_described(described, file == "-" ? read_stdin() : read_file(file), file);
    ClusterOptions options;
    options.name = arguments.name;
    options.kafka = arguments.kafka;
    options.topics = arguments.topics;
    options.racks = read_racks(arguments.racks);
    options.brokers = read_small("--brokers", arguments.brokers);
    options.controllers = read_small("--controllers", arguments.controllers);
    options.replication_factor = read_small("--rf", arguments.replication_factor);
    options.min_isr = read_small("--min-isr", arguments.min_isr);
    std::string const text = first_scenario(plan_cluster(options, described),
                                            fmt::format("odradek new {}", arguments.typed));
    fmt::print("{}", text);
    std::fflush(stdout);
    // What contradicts itself there does so here, and is for its owner to decide.
    kafka::ReadResult const read = read_text({"<stdout>", text}, {});
    if (read.has_errors() || !arguments.quiet)
        fmt::print(stderr, "{}",
                   paint_diagnostics(kafka::render(read.diagnostics),
                                     Paint{shows_color(arguments.color, stderr)}));
    if (!read.has_errors() && !arguments.quiet)
        fmt::print(stderr,
                   "odradek: save this scenario to a file, then run it with `odradek run FILE`\n");
    return read.has_errors() ? ExitCode::invalid : ExitCode::held;
}

static void new_options(Options& options, NewArguments& a)
{
    a.typed = options.line();
    options.value("--from", a.from, "FILE",
                  "Import a server.properties file, or the output of kafka-topics --describe or "
                  "kafka-configs --describe. Use - for stdin. May be repeated.");
    options.value("--brokers", a.brokers, "N",
                  "Set the number of brokers (default: taken from --from, or 3).");
    options.value("--racks", a.racks, "N|NAME,NAME,...",
                  "Spread the brokers over N racks, or over the named racks.");
    options.value("--topics", a.topics, "40x12|NAME:12,...",
                  "Define the topics: 40x12 creates 40 topics with 12 partitions each, and "
                  "orders:12 creates one named topic.");
    options.value("--rf", a.replication_factor, "N", "Set the replication factor (default: 3).");
    options.value(
        "--min-isr", a.min_isr, "N",
        "Set min.insync.replicas for the topics (default: the replication factor minus 1).");
    options.value("--controllers", a.controllers, "N",
                  "Set the number of KRaft controllers (default: 3).");
    options.value("--kafka", a.kafka, "VERSION",
                  "Simulate this Kafka version, such as 3.9 (default: the latest).");
    options.value("--name", a.name, "NAME", "Set the scenario name (default: my-cluster).");
    options.quiet(a, "warnings or hints");
    options.color(a);
}

Verb new_verb() { return {new_options, write_new}; }

}  // namespace odradek::cli
