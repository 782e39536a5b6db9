// `odradek serve [FILE]`: a simulated cluster for real Kafka clients.
#include <cstdio>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/cli/commands/serve/live_server.h"
#include "tools/cli/commands/serve/served_scenario.h"
#include "tools/cli/commands/serve/wrapped_suite.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/results/summary.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

std::string server_address_text(ControlJson const& ready)
{
    auto const field = [&](char const* key) {
        return sim::one_line(ready[key].get<std::string>());
    };
    std::string text =
        fmt::format("Serving simulated Kafka {}, seed {}\n\n  bootstrap.servers  {}\n",
                    field("kafka"), field("seed"), field("bootstrapServers"));
    ControlJson security = ready["security"];
    for (auto const& client : ready["clients"].items()) {
        ControlJson const& own = ready["securityByClient"][client.key()];
        if (ready["clients"].size() > 1)
            text += fmt::format(
                "    {:<15}  {}{}\n", sim::one_line(client.key()),
                client.value().get<std::string>(),
                own == ready["security"] ? "" : " " + own["protocol"].get<std::string>());
        security.insert(own.begin(), own.end());  // It adds the files of any TLS listener.
    }
    for (auto const& [key, label] :
         {std::pair{"protocol", "security.protocol"}, std::pair{"caFile", "CA certificate"},
          std::pair{"trustStore", "Java trust store"},
          std::pair{"clientCertificate", "client certificate"}})
        if (security.contains(key) && security[key] != "PLAINTEXT")
            text += fmt::format("  {:<18} {}\n", label, sim::one_line(security[key]));
    if (ready.contains("schemaRegistry"))
        text += fmt::format("  schema registry    {}\n", field("schemaRegistry"));
    if (ready.contains("schemaRegistry") && ready["clients"].size() > 1)
        for (auto const& client : ready["schemaRegistryByClient"].items())
            text += fmt::format("    {:<15}  {}\n", sim::one_line(client.key()),
                                client.value().get<std::string>());
    return text + fmt::format("  control API        {0}\n  report             {0}/report\n"
                              "  run folder         {1}\n",
                              field("controlUrl"), field("runFolder"));
}

std::string server_usage_text(ControlJson const& ready)
{
    std::string const url = ready["controlUrl"];
    return fmt::format("\nInject a fault: odradek ctl crash broker:{} --for 10s{}\n"
                       "Press Ctrl-C to stop and get the verdict.\n",
                       ready["brokers"][0]["id"].get<int>(),
                       url == default_control_url() ? "" : " --url " + shell_word(url));
}

// Stdout has only the addresses, so a test library need not keep reading it.
ExitCode serve_fixture(Sweep const& sweep, ServeArguments arguments, ServeSettings const& settings)
{
    TestFixture fixture(arguments.out, arguments.fixture);
    arguments.out = fixture.folder().path();
    arguments.stop_on_stdin_close = true;
    LiveServer server(sweep, arguments, settings, &fixture);
    server.stop_when([&] { return fixture.parent_has_exited(); });
    Report const report = server.run([](ControlJson ready) {
        ready["fixtureApi"] = fixture_api_version;
        fmt::print("{}\n", compact_json(ready));
        std::fflush(stdout);
    });
    return report.code;
}

// Decides the exit code before it prints, so that the text, the JSON and the process agree.
ExitCode print_served_result(Report const& report, ServeArguments const& arguments,
                             ServeSettings const& settings, WrappedSuite const* suite = nullptr)
{
    bool const is_recorded =
        report.sweep->variants.front().scenario->external->recording != nullptr;
    ExitCode code = suite != nullptr ? suite->exit_code(report.code) : report.code;
    std::string report_error;
    if (!settings.reports.empty() && !is_recorded)
        report_error = "--report was not written, because the run cannot be replayed";
    try {
        if (!settings.reports.empty() && is_recorded)
            write_run_reports(settings.reports, report, arguments, std::nullopt);
    } catch (UserError const& error) {
        report_error = error.file + ": " + error.message;
    }
    if (!report_error.empty() && code == ExitCode::held)
        code = ExitCode::io;

    if (settings.json) {
        ControlJson json = ControlJson::parse(report_json(report));
        json["verdict"] = verdict_word(code);
        json["exitCode"] = static_cast<int>(code);
        if (suite != nullptr)
            json["command"] = suite->status_json();
        fmt::print("{}", dump(json));
        std::fflush(stdout);
        if (std::string const& failure = report.runs.front().storage_failure; !failure.empty())
            fmt::print(stderr, "odradek: {}; the files of the run are incomplete\n", failure);
    } else {
        print_run_result(report, arguments);
    }
    fmt::print(stderr, "repeat{}: {}\n", is_recorded ? "" : " (the recorded part)",
               report.repeat());
    if (!report_error.empty())
        fmt::print(stderr, "odradek: {}\n", report_error);
    if (std::string const failure = suite != nullptr ? suite->failure() : ""; !failure.empty())
        fmt::print(settings.json ? stderr : stdout, "{}  {}\n", verdict_word(code), failure);
    return code;
}

ExitCode serve_suite(LiveServer& server, ServeArguments const& arguments,
                     ServeSettings const& settings)
{
    WrappedSuite suite;
    server.stop_when([&] { return suite.is_over(); });
    Report report = server.run(
        [&](ControlJson const& ready) {
            fmt::print("{}\n", settings.json ? compact_json(ready) : server_address_text(ready));
            std::fflush(stdout);
            server.divert_signals([&](int number) { suite.forward(number); });
            suite.start(arguments.command, ready,
                        {.inherits_stdin = !arguments.stop_on_stdin_close,
                         .keeps_stdout_free = settings.json});
        },
        [&] { suite.ask_to_end(); }, [&] { suite.end(); });
    WrappedSuite::judge(report, server.activity());
    return print_served_result(report, arguments, settings, &suite);
}

ExitCode serve_cluster(ServeArguments const& arguments)
{
    ServeSettings const settings = read_serve_settings(arguments);
    catch_crashes(number(ExitCode::internal, read_exit_code_style(arguments.exit_code_style)));
    // Validates the security options first. With a mistyped `--user NAME PASSWORD`, loading the
    // scenario would fail and print the password as a file name.
    with_security_settings({}, arguments.security);
    ServedScenario const scenario(arguments, settings);
    if (!scenario.sweep())
        return ExitCode::invalid;
    Sweep const& sweep = *scenario.sweep();
    if (!arguments.fixture.empty())
        return serve_fixture(sweep, arguments, settings);
    LiveServer server(sweep, arguments, settings);
    if (!arguments.command.empty())
        return serve_suite(server, arguments, settings);
    return print_served_result(server.run([&](ControlJson const& ready) {
        fmt::print("{}\n", settings.json ? compact_json(ready)
                                         : server_address_text(ready) + server_usage_text(ready));
        std::fflush(stdout);
    }),
                               arguments, settings);
}

}  // namespace

Subcommand serve_verb() { return {serve_options, serve_cluster}; }

}  // namespace odradek::cli
