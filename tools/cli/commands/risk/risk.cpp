// `odradek risk FILE`: estimates the probability of data loss, duplicates and write outages, with
// the scenario's settings and with alternatives.
#include <algorithm>
#include <cstdio>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/commands/risk/answer.h"
#include "tools/cli/commands/risk/doubts.h"
#include "tools/cli/commands/risk/ties.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct RiskArguments : ComparisonArguments {
    std::string outage{"10s"};
};

void warn_of_early_ties(Risks const& risks, ProgressLine& progress)
{
    std::uint64_t const seeds = risks.sweep.variants.front().seeds;
    std::string const ties = risk_ties_text(risks);
    if (ties.empty() || interrupted_flag() || seeds == seeds_before_warning(risks.faults))
        return;
    progress.clear();
    fmt::print(stderr, "odradek: after {} of {} seeds (Ctrl-C prints the result so far):\n{}{}",
               seeds_before_warning(risks.faults), seeds, risk_faults_text(risks), ties);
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

static ExitCode risk(RiskArguments const& arguments)
{
    choose("--format", arguments.format, {"text", "json", "csv", "markdown"});
    sim::Duration const bound = read_time("--outage", arguments.outage) - sim::Instant{};
    std::optional<Comparison> comparison =
        plan_comparison(arguments, {.command = "risk",
                                    .example = "three-brokers --seeds 200",
                                    .default_seeds = "100",
                                    .settings = risk_settings,
                                    .default_grid = default_risk_grid});
    if (!comparison)
        return ExitCode::invalid;
    Risks risks(std::move(*comparison), bound);
    CampaignRunner runner(read_jobs(arguments.jobs), arguments.quiet);
    std::uint64_t runs_before_warning = risks.rows.size() * seeds_before_warning(risks.faults);
    risks.run(runner, [&](RunRecord const& run) {
        if (run.outcome != Outcome::interrupted)
            risks.rows[run.variant].add(run, bound, risks.rows.front());
        if (runs_before_warning != 0 && --runs_before_warning == 0 && !arguments.quiet)
            warn_of_early_ties(risks, runner.progress);
    });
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
