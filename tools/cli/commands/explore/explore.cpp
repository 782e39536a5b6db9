// `odradek explore FILE`: finds the fewest faults that break a cluster.
#include <algorithm>
#include <cstdio>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/assess/explore/output/formats.h"
#include "tools/assess/explore/output/text.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/findings/result_output.h"
#include "tools/assess/findings/scenario_edits.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/csv_line.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/campaign/guided/finding_files.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

struct ExploreArguments : ScenarioArguments {
    std::string faults{"3"};
    std::string kinds;
    std::string fault_duration;
    std::string outage;
    std::string budget{"10m"};
    std::string out{default_findings_folder};
    std::vector<std::string> reports;
    bool keep_going{false};
    bool no_failed_sends{false};
    bool no_dropped_records{false};
    bool no_pruning{false};
    bool no_shortcuts{false};
    std::string line;
};

std::optional<kafka::Scenario> load_explored_scenario(ExploreArguments const& arguments)
{
    if (arguments.files.size() != 1)
        throw usage_error(arguments.files.empty()
                              ? std::string{"explore needs a scenario file"}
                              : fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          "try `odradek explore first-failure`");
    std::string const& file = arguments.files.front();
    kafka::ReadResult read = refuse_external_workloads(load(file, arguments), file);
    print_load_diagnostics(file, read, arguments);
    if (read.has_errors())
        return {};
    kafka::Scenario scenario =
        single_variant(std::move(read.variants), arguments.variant, "explore");
    scenario.run.seed = arguments.seed.empty() ? scenario.run.seed.value_or(1)
                                               : read_seed("--seed", arguments.seed);
    return scenario;
}

std::vector<FaultKind> read_fault_kinds(std::string const& list, kafka::Scenario const& scenario)
{
    std::vector<std::string_view> names;
    for (FaultKind const kind : all_fault_kinds())
        names.push_back(name_of(kind));
    std::set<std::string> chosen;
    for (std::string const& name : csv_fields(list))
        chosen.emplace(choose("--kinds", name, names));
    std::vector<FaultKind> kinds;
    for (FaultKind const kind : all_fault_kinds()) {
        bool const named = chosen.contains(std::string{name_of(kind)});
        std::string_view const missing = missing_feature(kind, scenario);
        if (named && !missing.empty())
            throw usage_error(fmt::format("--kinds: {} needs {}", name_of(kind), missing),
                              "remove it from the list");
        if (named || (chosen.empty() && missing.empty()))
            kinds.push_back(kind);
    }
    return kinds;
}

Context read_search_options(ExploreArguments const& arguments, kafka::Scenario const& scenario)
{
    auto const duration = [](char const* option, std::string const& value, sim::Duration fallback) {
        sim::Duration const result =
            value.empty() ? fallback : read_time(option, value) - sim::Instant{};
        if (!value.empty() && (result < 1_ms || result > 24 * 60_min))
            throw usage_error(fmt::format("{}: \"{}\" is out of range", option, value),
                              "use a time from 1ms to 24h");
        return result;
    };
    Context context = default_context(
        scenario,
        std::make_shared<CampaignRunner>(read_jobs(arguments.jobs), arguments.quiet,
                                         duration("--time-budget", arguments.budget, 10_min).ms()),
        arguments.outage.empty() ? std::nullopt
                                 : std::optional{duration("--outage", arguments.outage, {})});
    context.max_faults = read_count("--faults", arguments.faults);
    if (context.max_faults > 9)
        throw usage_error("--faults: the limit is 9", "three lost disks destroy three replicas");
    context.keep_going = arguments.keep_going;
    context.quiet = arguments.quiet;
    context.outage.forbids_failed_sends = arguments.no_failed_sends;
    context.outage.forbids_dropped_records = arguments.no_dropped_records;
    FaultSpace& space = context.space;
    space.kinds = read_fault_kinds(arguments.kinds, scenario);
    space.prune = !arguments.no_pruning;
    if (!arguments.fault_duration.empty())
        space.duration = space.partial_cut_duration = space.longest_duration =
            duration("--fault-duration", arguments.fault_duration, {});
    context.shortcuts = !arguments.no_shortcuts;
    context.on_confirmed = [quiet = arguments.quiet](Finding const& finding) {
        if (!quiet)  // On a terminal, it replaces the progress line.
            fmt::print(stderr, "{}odradek: {}\n", shows_color("auto", stderr) ? "\r\033[K" : "",
                       confirmation_line(finding));
    };
    return context;
}

ExitCode explore_command(ExploreArguments const& arguments)
{
    ResultOutput const destination(arguments, arguments.reports, {"text", "json", "junit"});
    std::optional<kafka::Scenario> scenario = load_explored_scenario(arguments);
    if (!scenario)
        return ExitCode::invalid;
    Exploration all;
    all.baseline = make_baseline(std::move(*scenario));
    all.context = read_search_options(arguments, all.baseline.scenario);
    all.run_options = repeat_options(arguments);
    FindingFolder folder(arguments.out, all.baseline.scenario.name);
    folder.check(".odradek-probe");

    run_exploration(all);
    all.context.runner->progress.clear();
    auto const render = [&](std::string const& format, Paint const& paint) {
        return format == "json"    ? exploration_json(all, arguments.verbose)
               : format == "junit" ? exploration_junit(all)
                                   : exploration_text(all, arguments.verbose, paint);
    };
    auto const write_reports = [&](std::vector<ReportFile> const& files) {
        write_finding_reports(all, files, "odradek explore " + arguments.line);
    };
    destination.deliver({[&] { save_findings(all, folder); }, render, write_reports});
    return all.exit_code();
}

void explore_options(Options& options, ExploreArguments& a)
{
    a.line = options.line();
    options.value("FILE", a.files, "FILE",
                  "Scenario to search: a file or the name of a built-in example.");
    options.value("--faults", a.faults, "N", "Combine up to N faults (default: 3).");
    options.value("--kinds", a.kinds, "A,B,...",
                  "Use only these kinds of fault: crash, network-cut, pause, replication-cut, "
                  "response-cut, power-loss, lost-disk, failed-directory, store-outage, "
                  "consumer-crash, consumer-pause (default: all that apply).");
    options.value("--fault-duration", a.fault_duration, "TIME",
                  "End each fault after this time. By default, a fault outlasts the cluster's "
                  "failure detection and every outage limit.");
    options.value("--outage", a.outage, "TIME",
                  "Fail if a partition is unavailable for writes for longer than this. By default, "
                  "outages that outlast a failover are reported, but do not fail.");
    options.flag("--no-failed-sends", a.no_failed_sends,
                 "Fail if a producer gives up on a record. By default, failed sends are reported, "
                 "but do not fail.");
    options.flag("--no-dropped-records", a.no_dropped_records,
                 "Fail if a share group gives up on a record at the delivery limit, and does not "
                 "write it to a dead-letter topic.");
    options.time_budget(a.budget,
                        "Stop after this much wall-clock time (default: 10m). An incomplete search "
                        "without a failure is inconclusive.");
    options.flag("--keep-going", a.keep_going,
                 "Continue after a data loss, and search every topic with up to --faults faults.");
    options.flag("--no-pruning", a.no_pruning,
                 "Also search placements and states that appear equivalent. This is much slower.");
    options.flag("--no-shortcuts", a.no_shortcuts,
                 "Run every settle phase to its end, search classes that another class covers, and "
                 "try every remedy on the full scenario.");
    options.value("--out", a.out, "DIR",
                  "Save the scenarios of the findings in DIR (default: odradek-findings).");
    options.value("--seed", a.seed, "N", "Use this seed instead of the scenario's.");
    options.variant(a);
    options.set(a);
    options.lenient_config(a);
    options.jobs(a);
    options.format(a, "text|json|junit");
    options.value("--report", a.reports, "FORMAT=FILE",
                  "Also write the result to a file, as in --report junit=explore.xml or --report "
                  "html=explore.html. May be repeated.");
    options.quiet(a);
    options.flag("-v,--verbose", a.verbose,
                 "List the partition classes, their coverage and the cost of the search.");
    options.color(a);
    options.exit_code_style(a);
}

}  // namespace

}  // namespace odradek::cli::explore

namespace odradek::cli {

Subcommand explore_verb()
{
    return {explore::explore_options, explore::explore_command,
            "Examples:\n"
            "  odradek explore first-failure --faults 2 --kinds crash,replication-cut\n"
            "  odradek explore cluster.json --faults 1 --outage 15s\n"
            "\n"
            "Exit codes: 0 the complete search found no failure; 1 a failure is confirmed;\n"
            "2 the search has a gap; otherwise as for `run`.\n"};
}

}  // namespace odradek::cli
