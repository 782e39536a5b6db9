// `odradek risk FILE`: estimates the probability of data loss, duplicates and write outages, with
// the scenario's settings and with alternatives.
#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/commands/risk/answer.h"
#include "tools/cli/commands/risk/doubts.h"
#include "tools/cli/commands/risk/ties.h"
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

struct RiskArguments : ScenarioArguments {
    std::vector<std::string> tries;
    std::string outage{"10s"};
};

bool has_sweep(ScenarioText const& text, RiskArguments const& arguments)
{
    kafka::ReadOptions options;
    options.set = arguments.set;
    options.lenient_config = arguments.lenient_config;
    return read_text(text, options).variants.size() > 1;
}

bool has_writers(kafka::Scenario const& scenario)
{
    return std::any_of(scenario.workloads.begin(), scenario.workloads.end(),
                       [](kafka::Workload const& workload) {
                           return std::holds_alternative<kafka::ProducerWorkload>(workload.is) ||
                                  std::holds_alternative<kafka::TransformWorkload>(workload.is);
                       });
}

std::string scenario_options_text(RiskArguments const& arguments)
{
    std::string text = arguments.lenient_config ? " --lenient-config" : "";
    for (std::string const& set : arguments.set)
        text += " --set " + shell_word(set);
    return text;
}

void warn_of_early_ties(Risks const& risks, std::uint64_t seeds, ProgressLine& progress)
{
    std::string const ties = risk_ties_text(risks);
    if (ties.empty() || interrupted_flag())
        return;
    progress.clear();
    fmt::print(stderr, "odradek: after {} of {} seeds (Ctrl-C prints the result so far):\n{}{}",
               seeds_before_warning(risks.faults), seeds, risk_faults_text(risks), ties);
}

// Runs all configurations with one seed before the next, so an interrupt leaves equal samples.
void run_each(Risks& risks, std::vector<std::shared_ptr<kafka::Scenario const>> const& scenarios,
              SeedRange const& seeds, RiskArguments const& arguments)
{
    CampaignRunner runner(read_jobs(arguments.jobs), arguments.quiet);
    std::size_t const configurations = scenarios.size();
    constexpr std::size_t max_runs = 1'000'000;
    if (seeds.count == 0 || seeds.count > max_runs / std::max<std::size_t>(configurations, 1))
        throw usage_error(
            fmt::format("--seeds: the limit is {} runs per command", max_runs),
            fmt::format("each seed is run in {} configurations; use fewer seeds", configurations));
    std::size_t const count = configurations * seeds.count;
    runner.run(
        count,
        [&](std::size_t i) {
            std::uint64_t const nth = i / configurations;
            std::uint64_t const seed = seeds.chosen.empty() ? seeds.first + nth : seeds.chosen[nth];
            return run_one(
                {.scenario = scenarios[i % configurations], .seed = seed, .tracks_delays = true},
                runner.watch);
        },
        [&](std::size_t i, RunRecord const& record) {
            if (record.outcome != Outcome::interrupted)
                risks.rows[i % configurations].add(record, risks.bound, risks.rows.front());
            if (!arguments.quiet && i + 1 < count &&
                i + 1 == configurations * seeds_before_warning(risks.faults))
                warn_of_early_ties(risks, seeds.count, runner.progress);
        });
}

std::string formatted_risks(Risks const& risks, RiskArguments const& arguments)
{
    return arguments.format == "json"  ? risks_json(risks)
           : arguments.format == "csv" ? risks_csv(risks)
           : arguments.format == "markdown"
               ? risks_markdown(risks)
               : risks_text(risks, arguments.verbose, Paint{shows_color(arguments.color, stdout)});
}

// Reports excluded runs, and chooses the exit code.
ExitCode conclude_risks(Risks const& risks)
{
    if (interrupted_flag())
        return ExitCode::interrupted;
    bool const broken = std::any_of(risks.rows.begin(), risks.rows.end(),
                                    [](RiskCounts const& row) { return row.broken != 0; });
    std::uint64_t unfinished = 0;
    for (RiskCounts const& row : risks.rows)
        unfinished += row.unfinished;
    if (unfinished != 0)
        fmt::print(stderr,
                   "runs excluded because they reached run.maxEvents: {}; raise that limit\n",
                   unfinished);
    return broken ? ExitCode::internal : unfinished != 0 ? ExitCode::inconclusive : ExitCode::held;
}

}  // namespace

static ExitCode risk(RiskArguments const& original)
{
    if (original.files.size() != 1)
        throw usage_error(original.files.empty()
                              ? std::string{"risk needs a scenario file"}
                              : fmt::format("unexpected argument \"{}\"", original.files[1]),
                          "try `odradek risk three-brokers --seeds 200`");
    choose("--format", original.format, {"text", "json", "csv", "markdown"});
    RiskArguments arguments = original;
    arguments.seeds = selected_seeds(original);
    Risks risks;
    risks.bound = read_time("--outage", arguments.outage) - sim::Instant{};
    SeedRange seeds = read_seeds(arguments.seeds.empty() ? "100" : arguments.seeds);
    ScenarioText const text = find_scenario(arguments.files.front());  // Once: it may be stdin.
    // The file's own sweep would override the trial values.
    if (has_sweep(text, arguments))
        arguments.set.emplace_back("/sweep={}");
    std::vector<kafka::Diagnostic> printed;
    std::optional<kafka::Scenario> file =
        read_for_trial(text, arguments, {}, DiagnosticLevel::errors_and_warnings, &printed);
    if (!file)
        return ExitCode::invalid;
    if (!has_writers(*file))
        throw usage_error(fmt::format("{}: the scenario has no producer, so no records can be lost",
                                      sim::one_line(file->name)),
                          "add a workload of type producer");
    if (!seeds.has_first && seeds.chosen.empty())
        seeds.first = file->run.seed.value_or(1);
    risks.explore_settings = scenario_options_text(arguments);
    std::string const default_chaos = default_chaos_setting(*file);
    if (!default_chaos.empty()) {
        arguments.set.push_back(default_chaos);
        file = read_for_trial(text, arguments, {}, DiagnosticLevel::errors);
        if (!file)
            return ExitCode::invalid;
    }
    std::vector<Knob> knobs;
    for (std::string const& knob : arguments.tries)
        knobs.push_back(read_knob(knob, *file));
    risks.file = arguments.files.front();
    risks.scenario = &*file;
    risks.settings = scenario_options_text(arguments);
    risks.grid = knobs.empty() ? default_risk_grid(*file) : every_combination(knobs, "--try", 1'000);

    std::vector<std::shared_ptr<kafka::Scenario const>> scenarios;
    for (Trial const& trial : risks.grid.trials) {
        // Skip a default trial that is invalid for this cluster.
        std::optional<kafka::Scenario> changed =
            read_for_trial(text, arguments, trial.sets,
                           risks.grid.one_at_a_time ? DiagnosticLevel::nothing
                                                    : DiagnosticLevel::errors_and_warnings,
                           &printed);
        if (!changed && !risks.grid.one_at_a_time)
            return ExitCode::invalid;
        if (!changed)
            continue;
        scenarios.push_back(std::make_shared<kafka::Scenario const>(std::move(*changed)));
        risks.rows.emplace_back().trial = trial;
    }
    risks.faults = summarize_faults(*scenarios.at(0), risks.grid);
    risks.faults.default_chaos = !default_chaos.empty() && !risks.faults.varied;
    run_each(risks, scenarios, seeds, arguments);
    fmt::print("{}", formatted_risks(risks, arguments));
    if (arguments.format == "csv" && !arguments.quiet)  // CSV has no place for sentences.
        fmt::print(stderr, "{}{}", risk_faults_text(risks), risk_ties_text(risks));
    return conclude_risks(risks);
}

static void risk_options(Options& options, RiskArguments& a)
{
    options.value("FILE", a.files, "FILE",
                  "Scenario to assess: a file or the name of a built-in example.");
    options.seed(a);
    options.value(
        "--seeds", a.seeds, "N|A..B|A,B,...",
        "Run each configuration with N seeds (default: 100), a range or a list of seeds.");
    options.value("--outage", a.outage, "TIME",
                  "Count an outage when a partition is unavailable for writes for longer than this "
                  "(default: 10s).");
    options.value("--try", a.tries, "KEY=V1,V2,...",
                  "Try these values of a setting, as in `odradek tune`. Repeat the option to run "
                  "every combination. By default, acks, min.insync.replicas, the replication "
                  "factor, unclean elections and racks are varied one at a time.");
    options.set(a);
    options.format(a, "text|json|csv|markdown");
    options.jobs(a);
    options.lenient_config(a);
    options.quiet(a);
    options.flag("-v,--verbose", a.verbose, "Print a command that reproduces each finding.");
    options.color(a);
}

Subcommand risk_verb()
{
    return {risk_options, risk,
            "Examples:\n"
            "  odradek risk first-failure --seeds 10 --try min.insync.replicas=1,2\n"
            "\n"
            "Exit codes: 0 estimated, whatever the risk; 2 some runs did not finish; errors\n"
            "as for `run`.\n"};
}

}  // namespace odradek::cli
