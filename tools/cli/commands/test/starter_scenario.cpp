#include "tools/cli/commands/test/starter_scenario.h"

#include <cerrno>
#include <cstdio>
#include <map>
#include <set>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/scenario/reader.h"
#include "model/scenario/shapes.h"
#include "sim/ensure.h"
#include "sim/storage/posix_directory.h"
#include "sim/trace/one_line.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/programs/program_choice.h"
#include "tools/cli/runner/loading/load.h"

namespace odradek::cli {

namespace {

using StarterJson = nlohmann::ordered_json;

constexpr char const* observation_scenario = R"({
  "version": 1, "name": "starter",
  "run": { "kafka": "4.4", "duration": "30s", "settle": "1s" },
  "cluster": { "brokers": { "count": 3 } },
  "application": { "drain": "1s" }
})";

struct ObservedProgram {
    std::set<std::string> read_topics;
    std::set<std::string> written_topics;
    std::set<std::string> groups;
    std::set<std::uint16_t> open_ports;
    std::set<std::uint16_t> refused_ports;
    std::string failure;
};

ObservedProgram observe_program(ProgramRun const& run)
{
    constexpr std::uint16_t first_ephemeral_port = 0x8000;
    kafka::ProgramUsage const& usage = run.record.result.external->usage;
    ObservedProgram seen{usage.named_topics, usage.written_topics, usage.groups, usage.ports,
                         run.unknown_ports};
    auto const is_unusable = [](std::string const& topic) {
        return topic.starts_with("__") || !kafka::wrong_topic_name(topic).empty();
    };
    std::erase_if(seen.written_topics, is_unusable);
    // Kafka Streams creates its internal topics itself, with its own partition counts.
    std::erase_if(seen.read_topics, [&](std::string const& topic) {
        return is_unusable(topic) || seen.written_topics.contains(topic) ||
               topic.ends_with("-changelog") || topic.ends_with("-repartition");
    });
    std::erase_if(seen.open_ports, [](std::uint16_t port) { return port >= first_ephemeral_port; });
    for (kafka::check::Violation const& violation : run.record.result.violations)
        if (violation.name == "authentication-failed" ||
            (violation.name == "program-failed" && seen.failure.empty()))
            seen.failure = violation.what;
    return seen;
}

void add_starter_services(StarterJson& scenario, std::set<std::uint16_t> const& ports)
{
    static std::map<std::uint16_t, char const*> const databases{
        {3306, "mariadb"}, {5432, "postgresql"}, {6379, "redis"}};
    for (std::uint16_t const port : ports)
        if (databases.contains(port))
            scenario["services"][databases.at(port)] = {
                {"_why", fmt::format("The program connected to port {}. Add \"schema\": \"FILE\", "
                                     "and for SQL its \"database\" and \"user\".",
                                     port)},
                {"type", databases.at(port)}};
        else
            scenario[fmt::format("_port{}", port)] = fmt::format(
                "The program connected to port {0}. If it needs that server, add it to "
                "\"services\": {{ \"NAME\": {{ \"command\": [...], \"port\": {0} }} }}.",
                port);
}

StarterJson starter_json(ObservedProgram const& seen)
{
    StarterJson scenario = StarterJson::parse(R"({
      "version": 1, "name": "starter",
      "description": "From one run without input. Review each _why; such fields are comments.",
      "run": { "kafka": "4.4", "duration": "60s" },
      "cluster": { "brokers": { "count": 3 },
                   "config": { "default.replication.factor": 3, "min.insync.replicas": 2 } } })");
    for (auto const* const topics : {&seen.read_topics, &seen.written_topics})
        for (std::string const& topic : *topics)
            scenario["topics"][topic] = {{"partitions", 3}, {"replicationFactor", 3}};
    add_starter_services(scenario, seen.refused_ports);
    bool const has_services = scenario.contains("services");
    if (!has_services)
        scenario["_services"] = "If the program needs a database, add \"services\": { \"db\": { "
                                "\"type\": \"postgresql\", "
                                "\"schema\": \"FILE\" } }, or redis or mariadb, and use the chaos "
                                "profile \"services\".";

    StarterJson& workloads = scenario["workloads"];
    workloads["app"] = {{"type", "program"}, {"count", 1}};
    if (!seen.groups.empty())
        workloads["app"]["_why"] =
            fmt::format("It used the group {}. Raise \"count\" to test rebalances.",
                        fmt::join(seen.groups, ", "));
    StarterJson input = {{"line", "received {id}"}};
    if (!seen.open_ports.empty()) {
        workloads["app"]["port"] = *seen.open_ports.begin();
        workloads["caller"] = {
            {"_why", "The program listens. Edit the path and body, or remove this caller."},
            {"type", "http"},
            {"path", "/"},
            {"body", {{"id", "{id}"}}}};
        input = {{"http", "caller"}};
    }
    for (std::string const& topic :
         seen.groups.empty() ? std::set<std::string>{} : seen.read_topics) {
        workloads["feed-" + topic] = {
            {"_why", "Edit the template so that the program accepts it, or remove this producer if "
                     "the program only writes this topic."},
            {"type", "producer"},
            {"topic", topic},
            {"rate", "5/s"},
            {"template", {{"key", "{id}"}, {"value", {{"id", "{id}"}}}}}};
        if (!input.contains("topic"))
            input = {{"topic", topic}, {"id", "json:/id"}};
    }
    scenario["chaos"] = {{"profile", has_services ? "services" : "application"}};
    StarterJson output = {{"line", "processed {id}"}};
    if (!seen.written_topics.empty())
        output = {{"topic", *seen.written_topics.begin()}, {"id", "json:/id"}};
    else if (has_services)
        output = {{"query", "SELECT id FROM your_table"}};
    scenario["application"] = {{"flows",
                                {{{"_why", "This is a guess. Name the real input and output: "
                                           "without a flow, a pass says nothing about processing."},
                                  {"input", input},
                                  {"output", output},
                                  {"delivery", "at-least-once"}}}}};
    return scenario;
}

std::string create_starter_file(std::string const& text)
{
    for (int number = 1;; ++number) {
        std::string name = number == 1 ? "starter.json" : fmt::format("starter-{}.json", number);
        if (std::FILE* const file = std::fopen(name.c_str(), "wx")) {
            std::fclose(file);
            write_file(name, text);
            return name;
        }
        if (errno != EEXIST)
            throw io_error(name, "cannot be created: " + sim::error_text(errno));
    }
}

void print_starter_summary(ObservedProgram const& seen)
{
    auto const row = [](char const* label, auto const& values) {
        if (!values.empty())
            fmt::print("  {:<18}{}\n", label,
                       sim::one_line(fmt::format("{}", fmt::join(values, ", "))));
    };
    fmt::print("The program ran once, without input or faults.\n");
    row("topics written:", seen.written_topics);
    row("topics named:", seen.read_topics);
    row("groups:", seen.groups);
    row("listens on:", seen.open_ports);
    row("found nothing on:", seen.refused_ports);
    if (seen.written_topics.empty() && seen.read_topics.empty())
        fmt::print("  It named no topic. The brokers are in KAFKA_BOOTSTRAP_SERVERS.\n");
    if (!seen.failure.empty())
        fmt::print("  It may use more, because {}\n", sim::one_line(seen.failure));
}

}  // namespace

ExitCode write_starter_scenario(SweepArguments const& arguments, bool with_registry,
                                std::vector<std::string> const& security_settings)
{
    if (!arguments.seed.empty() || !arguments.seeds.empty() || !arguments.set.empty() ||
        !arguments.instances.empty() || !arguments.out.empty() || !arguments.reports.empty() ||
        !arguments.shard.empty() || !arguments.programs.check.empty() || arguments.plan_only ||
        is_json(arguments.format))
        throw usage_error("test needs a scenario file for these options",
                          "use `odradek test FILE -- COMMAND`, or omit them to write a scenario");
    kafka::ReadOptions options;
    options.with_programs = true;
    options.set = security_settings;
    if (with_registry)
        options.set.emplace_back(schema_registry_setting);
    kafka::ReadResult read = kafka::read_scenario(observation_scenario, "", options);
    if (read.has_errors()) {
        print_diagnostics(read.diagnostics, true, arguments);
        return ExitCode::invalid;
    }
    auto const scenario = std::make_shared<kafka::Scenario const>(std::move(read.variants.front()));
    ProgramChoice choice = choose_programs(arguments.programs, *scenario, {});
    Watch watch{interrupted_flag()};
    ProgramRun const run = run_programs({scenario, 1}, choice.settings, "", watch);
    if (interrupted_flag())
        return ExitCode::interrupted;
    if (run.record.outcome == Outcome::broken || !run.record.result.external)
        throw UserError{ExitCode::internal, {}, run.record.error};

    ObservedProgram const seen = observe_program(run);
    StarterJson json = starter_json(seen);
    if (!security_settings.empty())
        json["security"] = StarterJson::parse(kafka::resolved_json(*scenario))["security"];
    choice.arguments.allow_programs = json.contains("services");
    if (with_registry)
        json["services"][kafka::registry_service_name] = {
            {"_why",
             "To feed a topic, add \"schemas\": { \"TOPIC-value\": { \"file\": \"FILE\" } } "
             "to the scenario."},
            {"type", "schema-registry"}};
    std::string const file = create_starter_file(dump(json));
    print_starter_summary(seen);
    fmt::print("\nWrote {0}. Nothing was tested yet. Edit it, and then run:\n"
               "  odradek test {0} --seeds 1..20{1}\n",
               file, program_options_text(choice.arguments));
    return ExitCode::inconclusive;
}

}  // namespace odradek::cli
