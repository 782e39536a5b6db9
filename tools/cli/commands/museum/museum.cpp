// `odradek museum`: flaws that Kafka once had, each with the scenario that provokes it, the judge
// that must speak, and the fix that must hold.
#include "tools/cli/commands/museum/museum.h"

#include <algorithm>
#include <charconv>
#include <cstdio>

#include <fmt/format.h>

#include "tools/cli/commands/museum/json.h"
#include "tools/cli/commands/museum/real_visit.h"
#include "tools/cli/commands/museum/text.h"
#include "tools/cli/commands/museum/tournament_report.h"
#include "tools/cli/commands/museum/visits_report.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/report_files.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/runs/all_runs.h"
#include "tools/cli/runner/runs/campaign_runner.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

struct MuseumArguments : ScenarioArguments {
    std::string action;
    std::vector<std::string> names;
    bool all{false};
    bool until_caught{false};
    std::string fix_seeds;
    std::string starts;
    std::string strategies;
    std::string budget;
    std::string event_budget;
    bool explain_misses{false};
    std::string real_out;
    std::vector<std::string> reports;
};

constexpr std::uint64_t fix_seeds_until_caught = 3;

struct MuseumOptions {
    Format format{Format::text};
    ExitCodeStyle style{ExitCodeStyle::plain};
    bool until_caught{false};
    std::optional<SeedRange> seeds;
    std::optional<std::uint64_t> fix_seeds;
    unsigned jobs{1};
    std::vector<ReportFile> reports;
};

MuseumOptions read_museum_options(MuseumArguments const& arguments)
{
    MuseumOptions options;
    options.format = read_format(arguments.format);
    options.style = read_exit_code_style(arguments.exit_code_style);
    choose("--color", arguments.color, {"auto", "always", "never"});
    if (std::string const seeds = selected_seeds(arguments); !seeds.empty())
        options.seeds = read_seeds_in_a_row(seeds);
    if (!arguments.fix_seeds.empty())
        options.fix_seeds = read_seed("--fix-seeds", arguments.fix_seeds);
    options.until_caught = arguments.until_caught || (arguments.all && !options.seeds);
    options.jobs = read_jobs(arguments.jobs);
    options.reports = read_reports(arguments.reports, arguments.quiet);
    return options;
}

VisitPlan plan_for(FoundExhibit const& found, MuseumOptions const& options)
{
    VisitPlan plan{found.first_seed, static_cast<std::uint64_t>(found.exhibit.seeds),
                   options.until_caught, 0, options.jobs};
    if (options.seeds) {
        plan.seeds = options.seeds->count;
        if (options.seeds->has_first)
            plan.first_seed = options.seeds->first;
    }
    constexpr std::uint64_t most = 1'000'000;
    if (plan.seeds == 0 || plan.seeds > most)
        throw usage_error(fmt::format("--seeds: the limit is {} seeds per exhibit", most));
    plan.fix_seeds =
        options.fix_seeds.value_or(options.until_caught ? fix_seeds_until_caught : plan.seeds);
    return plan;
}

ExitCode code_of(std::vector<Visit> const& visits)
{
    auto const any = [&](auto const& is) { return std::any_of(visits.begin(), visits.end(), is); };
    if (interrupted_flag() || any([](Visit const& visit) { return visit.interrupted; }))
        return ExitCode::interrupted;
    if (any([](Visit const& visit) { return visit.broken() != nullptr; }))
        return ExitCode::internal;
    return any([](Visit const& visit) { return !visit.good(); }) ? ExitCode::violated
                                                                 : ExitCode::held;
}

// Many exhibits at a time, or many seeds of one.
std::vector<Visit> visit_all(std::vector<FoundExhibit> const& exhibits,
                             MuseumOptions const& options, bool quiet)
{
    CampaignRunner runner(options.jobs, quiet);
    catch_crashes(number(ExitCode::internal, options.style));
    std::vector<VisitPlan> plans;
    for (FoundExhibit const& found : exhibits)
        plans.push_back(plan_for(found, options));
    std::vector<Visit> visits;
    runner.run(
        exhibits.size(),
        [&](std::size_t i) {
            if (exhibits.size() > 1)
                plans[i].jobs = 1;
            return visit_exhibit(exhibits[i], plans[i], runner.watch);
        },
        [&](std::size_t, Visit visit) {
            runner.totals.failed += !visit.good();
            visits.push_back(std::move(visit));
        });
    return visits;
}

std::string summary(std::vector<Visit> const& visits, ExitCode code, Paint const& paint)
{
    auto const caught = std::count_if(visits.begin(), visits.end(), [](Visit const& visit) {
        return visit.first_catch() != nullptr;
    });
    auto const held = std::count_if(visits.begin(), visits.end(), [](Visit const& visit) {
        return !visit.fixed.empty() && visit.first_failure() == nullptr;
    });
    std::string const word = verdict_word(code);
    return fmt::format("{}  {} exhibit{}: {} caught, {} pass{} with the fix\n",
                       code == ExitCode::held ? paint.good(word) : paint.bad(word), visits.size(),
                       visits.size() == 1 ? "" : "s", caught, held, held == 1 ? "es" : "");
}

ExitCode run_exhibits(MuseumArguments const& arguments, std::vector<FoundExhibit> const& exhibits)
{
    MuseumOptions const options = read_museum_options(arguments);
    Stopwatch const watch;
    std::vector<Visit> const visits = visit_all(exhibits, options, arguments.quiet);
    ExitCode const code = code_of(visits);
    Paint const paint{shows_color(arguments.color, stdout)};
    auto const text = [&](Paint const& in) {
        return (visits.size() == 1 ? visit_text(visits.front(), arguments.verbose, in)
                                   : table_text(visits, in) + failures_text(visits, in)) +
               "\n" + summary(visits, code, in);
    };
    fmt::print("{}", options.format == Format::json  ? visits_json(visits, code)
                     : options.format == Format::tsv ? table_tsv(visits)
                                                     : text(paint));
    std::fflush(stdout);
    if (code != ExitCode::interrupted && !options.reports.empty())
        write_visits(options.reports, visits, text(Paint{}));
    if (!arguments.quiet) {
        std::int64_t cpu_us = 0;
        for (Visit const& visit : visits)
            cpu_us += visit.cpu_us_of_all();
        fmt::print(stderr, "{} s of CPU in {}.{:03} s\n", seconds_text(cpu_us),
                   watch.milliseconds() / 1000, watch.milliseconds() % 1000);
    }
    return code;
}

// Of each once, and its control; more often with --seeds.
ExitCode run_on_real_brokers(MuseumArguments const& arguments,
                             std::vector<FoundExhibit> const& exhibits)
{
    MuseumOptions const options = read_museum_options(arguments);
    std::vector<Visit> const visits = entry_points.real_exhibits(
        exhibits, {arguments.real, arguments, options.format, options.seeds, options.fix_seeds,
                   arguments.real_out});
    ExitCode code = code_of(visits);
    if (code == ExitCode::violated && std::ranges::all_of(visits, [](Visit const& visit) {
            return visit.good() || visit.inconclusive();
        }))
        code = ExitCode::inconclusive;
    if (options.format == Format::json)
        fmt::print("{}", visits_json(visits, code));
    else if (options.format == Format::tsv)
        fmt::print("{}", table_tsv(visits));
    return code;
}

std::uint64_t read_event_budget(std::string const& text)
{
    std::uint64_t events = 0;
    char const* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, events).ptr != end || events == 0)
        throw usage_error(fmt::format("--event-budget: \"{}\" is not a number of events", text),
                          "use a positive integer such as 10000000");
    return events;
}

TournamentPlan read_tournament_plan(MuseumArguments const& arguments, MuseumOptions const& options)
{
    TournamentPlan plan;
    if (options.seeds && (options.seeds->has_first || options.seeds->count == 0))
        throw usage_error("museum tournament does not take a seed range or --seed",
                          "use --seeds N to set the number of seeds per search");
    if (!arguments.strategies.empty())
        plan.searches = read_searches(arguments.strategies);
    if (!arguments.budget.empty()) {
        plan.budget_us = (read_time("--time-budget", arguments.budget) - sim::Instant{}).us();
        if (*plan.budget_us <= 0)
            throw usage_error("--time-budget must be greater than zero", "use a time such as 20s");
        plan.seeds = 1'000'000;
    }
    if (!arguments.event_budget.empty()) {
        plan.budget_events = read_event_budget(arguments.event_budget);
        plan.seeds = 1'000'000;
    }
    if (options.seeds)
        plan.seeds = options.seeds->count;
    if (!arguments.starts.empty())
        plan.starts = read_count("--starts", arguments.starts);
    plan.explains_misses = arguments.explain_misses;
    if (plan.explains_misses && std::ranges::none_of(plan.searches, is_guided))
        throw usage_error("--explain-misses needs a guided search", "add --strategy guided");
    if (plan.explains_misses && options.format == Format::tsv)
        throw usage_error("--explain-misses has no TSV output", "use --format text or json");
    return plan;
}

ExitCode hold_tournament(MuseumArguments const& arguments,
                         std::vector<FoundExhibit> const& exhibits)
{
    MuseumOptions const options = read_museum_options(arguments);
    TournamentResult result;
    result.whole_museum = arguments.all;
    result.plan = read_tournament_plan(arguments, options);
    std::vector<Search> const& searches = result.plan.searches;
    CampaignRunner runner(options.jobs, arguments.quiet);
    catch_crashes(number(ExitCode::internal, options.style));
    runner.run(
        exhibits.size() * searches.size(),
        [&](std::size_t i) {
            return play(exhibits[i / searches.size()], searches[i % searches.size()], result.plan,
                        runner.watch);
        },
        [&](std::size_t, Match match) { result.matches.push_back(std::move(match)); });
    result.matches.resize(result.matches.size() / searches.size() * searches.size());
    fmt::print("{}", options.format == Format::json ? tournament_json(result)
                     : options.format == Format::tsv
                         ? tournament_tsv(result)
                         : tournament_text(result, Paint{shows_color(arguments.color, stdout)}));
    if (interrupted_flag())
        return ExitCode::interrupted;
    return any_error(result) ? ExitCode::internal : ExitCode::held;
}

ExitCode list(MuseumArguments const& arguments, std::vector<FoundExhibit> const& exhibits)
{
    switch (read_format(arguments.format)) {
    case Format::json:
        fmt::print("{}", exhibits_json(exhibits));
        break;
    case Format::tsv:
        fmt::print("{}", exhibits_tsv(exhibits));
        break;
    case Format::text:
        fmt::print("{}", exhibits_text(exhibits));
        break;
    }
    return ExitCode::held;
}

ExitCode show(MuseumArguments const& arguments, std::vector<FoundExhibit> const& exhibits)
{
    if (read_format(arguments.format) != Format::text)
        return list(arguments, exhibits);
    for (FoundExhibit const& found : exhibits)
        fmt::print("{}{}", &found == &exhibits.front() ? "" : "\n", exhibit_text(found));
    return ExitCode::held;
}

}  // namespace

static ExitCode museum(MuseumArguments const& arguments)
{
    if (arguments.action.empty())
        throw usage_error("museum needs an action",
                          "use list, show NAME, run NAME or tournament NAME");
    std::string_view const action =
        choose("museum", arguments.action, {"list", "show", "run", "tournament"});
    bool const all = arguments.all || (action == "list" && arguments.names.empty());
    if (!all && arguments.names.empty())
        throw usage_error(fmt::format("museum {} needs the name of an exhibit", action),
                          "choose one from `odradek museum list`, or use --all");
    if (arguments.all && !arguments.names.empty())
        throw usage_error("--all cannot be used with exhibit names");
    if (action != "tournament" && !(arguments.strategies.empty() && arguments.budget.empty()))
        throw usage_error("--strategy and --time-budget only work with `museum tournament`",
                          "remove them");
    if (action != "tournament" && (arguments.explain_misses || !arguments.event_budget.empty()))
        throw usage_error("--event-budget and --explain-misses only work with `museum tournament`",
                          "remove them");
    if (arguments.real.empty() && !arguments.real_out.empty())
        throw usage_error("--out only works with --real",
                          "use `odradek run --exhibit NAME --out DIR` to keep a simulated run");
    require_real_support(arguments);
    if (!arguments.reports.empty() && (action != "run" || !arguments.real.empty()))
        throw usage_error("--report only works with `museum run` and without --real",
                          "remove --report");
    if (!arguments.real.empty() && (action != "run" || all))
        throw usage_error("--real only works with `museum run` and exhibit names",
                          "`odradek examples list` shows the supported exhibits under found/");
    std::vector<FoundExhibit> const exhibits =
        all ? gallery_exhibits() : find_exhibits(arguments.names);
    if (!arguments.real.empty())
        return run_on_real_brokers(arguments, exhibits);
    if (action == "list")
        return list(arguments, exhibits);
    if (action == "tournament")
        return hold_tournament(arguments, exhibits);
    return action == "show" ? show(arguments, exhibits) : run_exhibits(arguments, exhibits);
}

static void museum_options(Options& options, MuseumArguments& a)
{
    options.value("ACTION", a.action, "list|show|run|tournament",
                  "List exhibits, describe them, run them with and without the bug, or compare how "
                  "quickly chaos strategies find the bug (tournament).");
    options.value("NAME", a.names, "NAME...",
                  "Exhibit names or scenario files. A file selects all of its exhibits.");
    options.flag("--all", a.all, "Select every built-in exhibit.");
    options.flag("--until-caught", a.until_caught,
                 "Stop at the first seed that reproduces the bug. This is the default for --all "
                 "without --seeds.");
    options.seed(a);
    options.value("--seeds", a.seeds, "N|A..B",
                  "Run N consecutive seeds starting at the scenario's seed, or the range A to B "
                  "(default: the exhibit's seed count).");
    options.value("--fix-seeds", a.fix_seeds, "N",
                  "Test the fix on the last N seeds (default: all, or 3 with --until-caught).");
    options.value("--starts", a.starts, "N",
                  "Repeat each tournament search N times with different seeds and report the "
                  "median (default: 3).");
    options.value("--strategy", a.strategies, "NAME,...",
                  "Compare these strategies in a tournament: story, uniform, swarm, priorities, "
                  "triggers, guided or unguided (default: the first five).");
    options.time_budget(a.budget,
                        "End each tournament search after this much CPU time, such as 20s.");
    options.value("--event-budget", a.event_budget, "N",
                  "Start no further run once a tournament search has simulated N events. The "
                  "result does not depend on the machine.");
    options.flag("--explain-misses", a.explain_misses,
                 "Report why a guided tournament search missed its bug. This can double its cost.");
    options.real(a, "Run the exhibit and a control on real brokers of this Kafka release, such as "
                    "4.4.0. Use --seeds for more than one attempt.");
    options.value("--out", a.real_out, "DIR", "With --real, keep the run folders in DIR.");
    options.value(
        "--jobs", a.jobs, "N",
        "Run N simulations in parallel (default: one per core). Only the timings depend on N.");
    options.format(a, "text|json|tsv");
    add_reports(options, a.reports);
    options.quiet(a, "progress or hints");
    options.flag("-v,--verbose", a.verbose, "Print the result of every seed.");
    options.color(a);
    options.exit_code_style(a);
}

Subcommand museum_verb()
{
    return {museum_options, museum,
            "Examples:\n  odradek museum list\n  odradek museum run truncation-high-watermark "
            "--until-caught\n  odradek museum run --all --seeds 100\n\nAn exhibit is a scenario "
            "that reproduces a bug by changing a protocol switch,\nfeature or setting. The bug "
            "is caught when a run violates one of the exhibit's\ninvariants. With the fix, the "
            "same seeds must pass.\nExit codes: 0 the bug is caught and the fix passes; 1 the "
            "bug is missed or the\nfix fails; otherwise the same as for `run`.\n"};
}

}  // namespace odradek::cli
