// `odradek tune FILE`: measures the effect of alternative settings on throughput, latency and
// machine utilization.
#include <algorithm>
#include <cstdio>
#include <optional>

#include <fmt/format.h>

#include "tools/cli/commands/tune/tuning.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

static ExitCode tune(ComparisonArguments const& arguments)
{
    choose("--format", arguments.format, {"text", "json", "csv"});
    std::optional<Comparison> const comparison =
        plan_comparison(arguments, {.command = "tune",
                                    .example = "producer-perf-test --try acks=1,all",
                                    .default_seeds = "1",
                                    .settings = machines_for_all,
                                    .default_grid = default_tuning_grid});
    if (!comparison)
        return ExitCode::invalid;
    TunedRows rows;
    CampaignRunner runner(read_jobs(arguments.jobs), arguments.quiet);
    comparison->run(runner, [&](RunRecord const& run) { rows.emplace_back(*comparison, run); });
    fmt::print("{}", arguments.format == "json" ? tuning_json(*comparison, rows)
                     : arguments.format == "csv"
                         ? tuning_csv(*comparison, rows)
                         : tuning_text(*comparison, rows, arguments.verbose,
                                       Paint{shows_color(arguments.color, stdout)}));
    if (interrupted_flag())
        return ExitCode::interrupted;
    return std::ranges::all_of(rows, [](TunedRow const& row) { return row.error.empty(); })
               ? ExitCode::held
               : ExitCode::internal;
}

static void tune_options(Options& options, ComparisonArguments& a)
{
    options.value("FILE", a.files, "FILE",
                  "Scenario to tune: a file or the name of a built-in example.");
    options.value("--try", a.tries, "KEY=V1,V2,...",
                  "Try these values of a setting. Repeat the option to run every combination. KEY "
                  "is a Kafka configuration key, a JSON pointer, or one of partitions, "
                  "replicationFactor, rate, producers, brokers, racks, cores, memory, heap and gc. "
                  "By default, common settings are varied one at a time.");
    options.value(
        "--seed", a.seed, "N",
        "Use this seed, in decimal or hexadecimal with 0x (default: the scenario's seed, or 1).");
    options.set(a);
    options.format(a, "text|json|csv");
    options.jobs(a);
    options.lenient_config(a);
    options.quiet(a);
    options.flag("-v,--verbose", a.verbose,
                 "Show the utilization of each host and the command that repeats each row.");
    options.color(a);
}

Subcommand tune_verb()
{
    return {tune_options, tune,
            "Examples:\n"
            "  odradek tune producer-perf-test --try acks=1,all\n"
            "\n"
            "Exit codes: 0 compared; errors as for `run`.\n"};
}

}  // namespace odradek::cli
