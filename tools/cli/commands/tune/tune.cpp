// `odradek tune FILE`: measures the effect of alternative settings on throughput, latency and
// machine utilization.
#include <algorithm>
#include <cstdio>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/commands/tune/table.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/runs/campaign_runner.h"
#include "tools/cli/runner/trials/read_for_trial.h"

namespace odradek::cli {

namespace {

struct TuneArguments : ScenarioArguments {
    std::vector<std::string> tries;
};

using kafka::Scenario;
using ScenarioRef = std::shared_ptr<Scenario const>;

// An invalid trial is skipped if it is a default one, and is an error if the user requested it.
std::optional<std::vector<ScenarioRef>> scenarios_of(ScenarioText const& text,
                                                     TuneArguments const& arguments, Grid& grid)
{
    std::vector<ScenarioRef> scenarios;
    std::vector<Trial> possible;
    for (Trial& trial : grid.trials) {
        std::optional<Scenario> scenario =
            read_for_trial(text, arguments, trial.sets,
                           grid.one_at_a_time ? DiagnosticLevel::nothing : DiagnosticLevel::errors);
        if (!scenario && !grid.one_at_a_time)
            return {};
        if (!scenario)
            continue;
        scenarios.push_back(std::make_shared<Scenario const>(std::move(*scenario)));
        possible.push_back(std::move(trial));
    }
    grid.trials = std::move(possible);
    return scenarios;
}

}  // namespace

static ExitCode tune(TuneArguments const& original)
{
    if (original.files.size() != 1)
        throw usage_error(original.files.empty()
                              ? std::string{"tune needs a scenario file"}
                              : fmt::format("unexpected argument \"{}\"", original.files[1]),
                          "try `odradek tune producer-perf-test --try acks=1,all`");
    choose("--format", original.format, {"text", "json", "csv"});
    TuneArguments arguments = original;
    arguments.set.emplace_back("/sweep={}");  // A sweep would override the trial values.
    ScenarioText const text = find_scenario(arguments.files.front());  // Once: it may be stdin.
    std::optional<Scenario> const file =
        read_for_trial(text, arguments, {}, DiagnosticLevel::errors_and_warnings);
    if (!file)
        return ExitCode::invalid;
    for (std::string& set : machines_for_all(*file))
        arguments.set.push_back(std::move(set));
    std::vector<Knob> knobs;
    for (std::string const& knob : arguments.tries)
        knobs.push_back(read_knob(knob, *file));

    Tuning tuning;
    tuning.file = arguments.files.front();
    tuning.scenario = &*file;
    tuning.seed =
        arguments.seed.empty() ? file->run.seed.value_or(1) : read_seed("--seed", arguments.seed);
    for (std::string const& set : arguments.set)
        tuning.settings += " --set " + shell_word(set);
    tuning.grid = knobs.empty() ? default_tuning_grid(*file) : every_combination(knobs, "--try", 1'000);
    std::optional<std::vector<ScenarioRef>> scenarios = scenarios_of(text, arguments, tuning.grid);
    if (!scenarios)
        return ExitCode::invalid;
    CampaignRunner runner(read_jobs(arguments.jobs), arguments.quiet);
    runner.run(
        scenarios->size(),
        [&](std::size_t i) {
            return run_one(
                {.scenario = (*scenarios)[i], .seed = tuning.seed, .tracks_delays = true},
                runner.watch);
        },
        [&](std::size_t i, RunRecord const& record) {
            tuning.rows.push_back(row_of(tuning.grid.trials[i], *(*scenarios)[i], record));
        });
    fmt::print("{}", arguments.format == "json" ? tuning_json(tuning)
                     : arguments.format == "csv"
                         ? tuning_csv(tuning)
                         : tuning_text(tuning, arguments.verbose,
                                       Paint{shows_color(arguments.color, stdout)}));
    if (interrupted_flag())
        return ExitCode::interrupted;
    bool const broken = std::any_of(tuning.rows.begin(), tuning.rows.end(),
                                    [](TunedRow const& row) { return !row.error.empty(); });
    return broken ? ExitCode::internal : ExitCode::held;
}

static void tune_options(Options& options, TuneArguments& a)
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
