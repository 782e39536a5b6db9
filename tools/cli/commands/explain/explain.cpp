// `odradek explain FILE`: runs it, and tells why something went wrong, or the life of a record.
#include <algorithm>
#include <charconv>
#include <cstdio>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "model/analysis/shrink/written_out.h"
#include "model/base/catalog/causes/invariant_sets.h"
#include "model/cluster/cluster.h"
#include "model/cluster/storage_check.h"
#include "tools/cli/commands/explain/likely_turn.h"
#include "tools/cli/host/jobs.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/phase_progress.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/explained.h"
#include "tools/cli/report/explanation/decoded_records.h"
#include "tools/cli/report/explanation/question.h"
#include "tools/cli/report/explanation/report.h"
#include "tools/cli/report/explanation/served_explanation.h"
#include "tools/cli/report/written_reports.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/loading/named_run.h"
#include "tools/cli/runner/options/report_files.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/results/findings/notice_views.h"

namespace odradek::cli {

namespace {

struct ExplainArguments : ScenarioArguments {
    std::string violation;  // A number from 1 on, or the name of a law, a bound or an end state.
    std::string record;     // "orders-0@9812", "payments[0]#41"
    bool full{false};
    std::vector<std::string> likelihood;
    std::string branches;
    std::string budget;
    std::string backend;
    std::vector<std::string> reports;
};

using kafka::Cluster;
using kafka::explain::Chronicle;

struct ExplainWishes {
    std::string_view format;
    std::optional<std::uint32_t> moments;
    std::uint32_t futures{10};
    unsigned jobs{1};
    bool quiet{false};
    std::vector<ReportFile> reports;
};

// What is noticed later than that is another case of it.
constexpr sim::Duration soon{5'000'000'000};

// What is to be run, and what of it is of interest when nobody says.
struct ExplainedRun {
    NamedRun run;
    std::uint64_t seeds{1};
    std::vector<std::string> names;  // Of laws, bounds and end states that it is about.
    std::optional<FlawWords> flaw;
    std::shared_ptr<kafka::Scenario const> fixed;  // Of an exhibit: the same run without it.
    // What the run that is explained has come to; of runs that all went well, the first.
    std::optional<RunRecord> known;
};

ExplainWishes read_options(ExplainArguments const& arguments)
{
    ExplainWishes options;
    options.format = choose("--format", arguments.format, {"text", "json", "dot"});
    choose("--color", arguments.color, {"auto", "always", "never"});
    std::vector<std::string> const& moments = arguments.likelihood;
    if (!moments.empty())
        options.moments =
            moments.front().empty() ? 10 : read_count("--likelihood", moments.front());
    if (!arguments.branches.empty())
        options.futures = read_count("--branches", arguments.branches);
    options.jobs = read_jobs(arguments.jobs);
    options.quiet = arguments.quiet;
    options.reports = read_reports(arguments.reports, arguments.quiet);
    return options;
}

ExplainedRun read_start(ExplainArguments const& arguments)
{
    if (arguments.with_fix && arguments.exhibit.empty())
        throw usage_error("--with-fix needs --exhibit", "`odradek museum list` lists exhibits");
    if (arguments.files.empty() && arguments.exhibit.empty())
        throw usage_error("explain needs a scenario or a run folder",
                          "try odradek explain --exhibit truncation-high-watermark");
    if (arguments.files.size() > 1)
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          "explain takes one scenario or run");
    ExplainedRun start;
    std::string given = arguments.files.empty() ? "" : arguments.files.front();
    if (!arguments.exhibit.empty()) {
        FoundExhibit const found = need_exhibit(arguments.exhibit, given);
        given = found.command(arguments.with_fix);
        start.names = found.exhibit.judges;
        start.seeds = static_cast<std::uint64_t>(std::max<std::int64_t>(found.exhibit.seeds, 1));
        if (!arguments.with_fix) {
            start.flaw = words_of_flaw(found);
            start.fixed = find_run(found.command(true), {arguments.seed, arguments.variant,
                                                         arguments.set, /*quiet*/ true})
                              .scenario;
        }
    }
    start.run = find_run(given, {.seed = arguments.seed,
                                 .variant = arguments.variant,
                                 .set = arguments.set,
                                 .quiet = arguments.quiet,
                                 .backend = arguments.backend});
    if (start.run.lacks_its_plugin())
        throw usage_error(given + " failed on its storage backend, which a folder cannot select",
                          "name its plugin with --backend plugin:LIB");
    if (start.run.scenario->external && !arguments.likelihood.empty())
        refuse_change_of_served_run("--likelihood");
    if (!arguments.quiet)
        start.run.warn_of_other_build();
    for (kafka::Require const& require : start.run.scenario->expect.require)
        start.names.push_back(require.violation);
    start.seeds = std::max(start.seeds, static_cast<std::uint64_t>(start.run.scenario->run.seeds));
    if (!arguments.seed.empty() || start.run.saved)
        start.seeds = 1;
    return start;
}

UserError nothing_of_the_kind(std::string const& wanted, kafka::Findings const& all)
{
    std::string names;
    for (std::size_t i = 0; i < all.size(); ++i)
        names += fmt::format("{}{} {}", names.empty() ? "" : ", ", i + 1, all[i].name);
    return usage_error(fmt::format("--violation: this run has no violation \"{}\"", wanted),
                       all.empty() ? "all invariants hold" : "choose from: " + names);
}

// Runs its seeds until something went wrong that is worth an explanation; of an exhibit what its
// judges are to notice, if any seed shows it.
void find_complaint(ExplainedRun& start, ExplainArguments const& arguments, ExplainReport& report)
{
    Watch watch{interrupted_flag()};
    std::string const& wanted = arguments.violation;
    std::uint64_t const first = start.run.seed;
    // Then the first run is recorded at once, which saves a second one if it passes.
    bool const may_pass = start.names.empty() && !start.flaw && wanted.empty() &&
                          !start.run.until && !start.run.scenario->external &&
                          !is_plugin_backend(start.run.data.backend);
    auto const find = [&](bool one_of_them) {
        for (std::uint64_t i = 0; i < start.seeds; ++i) {
            RunRequest request;
            request.scenario = start.run.scenario;
            request.seed = first + i;
            request.tracks_delays = true;
            request.until = start.run.until;
            RunStorage const storage(start.run.data, *request.scenario, request.seed);
            request.storage = storage.get();
            RunThatWentWell run{request.scenario, request.seed, {}, {}};
            if (i == 0 && may_pass)
                report.course = run_with_course(run);
            else
                run.record = run_one(request, watch);
            RunRecord const& record = run.record;
            if (record.outcome == Outcome::broken)
                throw UserError{ExitCode::internal, {}, record.error};
            if (!record.storage_failure.empty() && record.outcome != Outcome::violated)
                throw UserError{ExitCode::io, {}, record.storage_failure};
            if (!arguments.quiet)
                start.run.warn_of_other_digest(record.result.digest);
            report.complaints = explainable_findings(record);
            report.end = record.result.end;
            if (i == 0) {
                report.notices = notices_with_views(record.result);
                report.account = record.result.records;
                start.known = record;
            }
            std::optional<std::size_t> const chosen =
                choose_finding(report.complaints, start.names, wanted, one_of_them);
            if (!chosen)
                continue;
            report.chosen = *chosen;
            report.course.reset();
            report.notices = notices_with_views(record.result);
            report.account = record.result.records;
            start.known = record;
            start.run.seed = request.seed;
            if (i > 0 && !arguments.quiet)
                fmt::print(stderr, "seed {} is the first of {} seeds with a violation\n",
                           request.seed, start.seeds);
            return true;
        }
        return false;
    };
    if ((start.flaw && find(true)) || find(false))
        return;
    if (!wanted.empty())
        throw nothing_of_the_kind(wanted, report.complaints);
    report.complaints.clear();
}

// What chaos did, and what was done again and again, becomes steps of the timeline: each can be
// left out then, and it is the same run. Events have other numbers there, so the judges speak anew.
void write_out(ExplainedRun& start, ExplainReport& report)
{
    kafka::Scenario const& scenario = *start.run.scenario;
    bool const any_repeated = std::any_of(
        scenario.timeline.begin(), scenario.timeline.end(), [](kafka::Step const& step) {
            auto const* when = std::get_if<kafka::When>(&step.trigger);
            return std::holds_alternative<kafka::Every>(step.trigger) ||
                   (when != nullptr && when->count > 1);
        });
    if (!scenario.chaos && !any_repeated)
        return;
    Cluster cluster(start.run.scenario, start.run.seed);
    while (cluster.step()) {
    }
    RunRequest request;
    request.scenario = std::make_shared<kafka::Scenario const>(
        kafka::shrink::written_out(cluster, start.run.seed, kafka::shrink::Again::each_time));
    request.seed = start.run.seed;
    Watch watch{interrupted_flag()};
    kafka::Findings complaints = explainable_findings(run_one(request, watch));
    kafka::Finding const& meant = report.complaints[report.chosen];
    auto const same =
        std::find_if(complaints.begin(), complaints.end(), [&](kafka::Finding const& one) {
            return one.name == meant.name && one.partition == meant.partition;
        });
    if (same == complaints.end())
        return;
    if (meant.attribution)
        kafka::explain::set_attribution(*same, *meant.attribution);
    report.chosen = static_cast<std::size_t>(same - complaints.begin());
    report.complaints = std::move(complaints);
    if (start.fixed) {
        kafka::Scenario fixed = *start.fixed;
        fixed.timeline = request.scenario->timeline;
        fixed.chaos.reset();
        start.fixed = std::make_shared<kafka::Scenario const>(std::move(fixed));
    }
    start.run.scenario = request.scenario;
}

std::set<std::uint32_t> steps_of(std::vector<kafka::Deed> const& deeds)
{
    std::set<std::uint32_t> steps;
    for (kafka::Deed const& deed : deeds)
        if (!deed.chaos)
            steps.insert(deed.step);
    return steps;
}

// Only the causal chain: the other analyses rerun the scenario with changes.
void explain_served_run(NamedRun const& served, ExplainReport& report)
{
    kafka::Finding const& complaint = report.complaints[report.chosen];
    kafka::explain::Prospect const run{
        served.scenario, served.seed, complaint.name, complaint.partition, {}};
    kafka::explain::Question question = question_about(complaint, run);
    question.to_the_end = !kafka::explain::noticed_at(run);
    Cluster cluster(served.scenario, served.seed);
    report.chronicle = std::make_unique<Chronicle>(cluster, std::move(question));
    report.steps = kafka::explain::explain(*report.chronicle);
    for (kafka::explain::ToldStep& step : report.steps)
        step.inevitable = false;
    report.undecided = true;
    if (cluster.over())
        report.waits = kafka::explain::waits_in(cluster);
}

void explain_programs(NamedRun const& run, bool full, ExplainReport& report)
{
    kafka::Finding const& complaint = report.complaints[report.chosen];
    report.shrink_command = fmt::format("odradek shrink {} --violation {} --allow-programs",
                                        shell_word(run.given), shell_word(complaint.name));
    if (!kafka::is_application_invariant(complaint.name) && complaint.subject.workload.empty())
        return;
    Cluster cluster(run.scenario, run.seed);
    report.program_trace = trace_programs(cluster, complaint, full);
}

void explain_complaint(ExplainedRun& start, ExplainWishes const& options, ExplainReport& report,
                       RerunBudget& budget, PhaseProgress& phases)
{
    if (report.complaints[report.chosen].name == kafka::storage_mismatch) {
        report.shrink_command = "odradek storage verify" + plugin_options(start.run.data);
        return;
    }
    phases.set_phase("finding the cause");
    if (start.known && !start.flaw)
        name_causes(*start.known, {start.run.scenario, start.run.seed, start.run.until});
    if (start.flaw) {
        for (kafka::Finding& complaint : report.complaints)
            complaint.attribution.reset();
    } else if (start.known && start.known->has_searched_causes) {
        kafka::Findings const explained = explainable_findings(*start.known);
        for (auto [complaint, known] : std::views::zip(report.complaints, explained))
            complaint.attribution = known.attribution;
    } else if (kafka::Finding const& chosen = report.complaints[report.chosen];
               !chosen.is_expectation()) {
        Attributions const causes =
            causes_of({start.run.scenario, start.run.seed, start.run.until}, {chosen.name});
        for (kafka::Finding& complaint : report.complaints)
            if (auto const* const found = kafka::explain::attribution_of(complaint, causes))
                kafka::explain::set_attribution(complaint, *found);
    }
    if (report.served)
        return explain_served_run(start.run, report);
    phases.set_phase("recording the run");
    write_out(start, report);
    kafka::Finding const& complaint = report.complaints[report.chosen];
    kafka::explain::Prospect run{
        start.run.scenario, start.run.seed, complaint.name, complaint.partition, {}};
    kafka::explain::Question question = question_about(complaint, run);
    FlawedRun const flawed{start.run.scenario, start.fixed, start.run.seed};
    std::optional<sim::Instant> const noticed = kafka::explain::noticed_at(run);
    Parting const parting =
        flawed.fixed ? where_it_parts(flawed, noticed.value_or(report.end)) : Parting{};
    question.watched = parting.in_silence ? 0 : parting.flawed;
    std::optional<Cluster> cluster;
    auto const write_down = [&] {
        cluster.emplace(start.run.scenario, start.run.seed);
        report.chronicle = std::make_unique<Chronicle>(*cluster, question);
        run.deeds = cluster->deeds();
    };
    write_down();
    // What is judged in the end may have come of what was done after all that proves it.
    if (noticed) {
        run.until = *noticed + soon;
    } else if (!cluster->over() && !kafka::explain::comes_with(run, steps_of(run.deeds))) {
        question.to_the_end = true;
        write_down();
    }
    phases.set_phase({});
    ProgressLine progress(!options.quiet);
    Needed const needed = find_needed(run, kafka::explain::timeline_behind(*report.chronicle),
                                      options.jobs, progress, budget);
    progress.clear();
    phases.set_phase("finding the turning point");
    kafka::explain::Tried const& tried = needed.tried;
    report.steps = kafka::explain::explain(*report.chronicle, tried);
    if (flawed.fixed)
        report.other = find_other(flawed, parting, *report.chronicle, report.steps);
    bool const takes_any =
        std::any_of(tried.begin(), tried.end(), [](auto const& of_step) { return of_step.second; });
    report.undecided = !needed.decided;
    report.by_itself = needed.decided && !takes_any;
    if (cluster->over())
        report.waits = kafka::explain::waits_in(*cluster);
    report.futures = options.futures;
    if (options.moments)
        find_odds(run, *options.moments, options.jobs, report, budget);
    else if (takes_any)
        find_turn(run, report, budget);
}

// "orders-0@9812", "payments[0]#41".
std::vector<kafka::RecordId> read_records(std::string const& text, ExplainedRun const& start)
{
    auto const number_behind = [&](std::size_t at) {
        std::uint64_t number = 0;
        auto const [end, error] =
            std::from_chars(text.data() + at + 1, text.data() + text.size(), number);
        if (error != std::errc{} || end != text.data() + text.size())
            throw usage_error(fmt::format("--record: \"{}\" does not end in a number", text),
                              "use a form such as orders-0@9812 or payments[0]#41");
        return number;
    };
    Cluster cluster(start.run.scenario, start.run.seed);
    if (std::size_t const at = text.rfind('@'); at != std::string::npos) {
        std::string const partition = text.substr(0, at);
        kafka::Offset const offset{static_cast<std::int64_t>(number_behind(at))};
        std::vector<kafka::RecordId> records =
            kafka::explain::records_at(cluster, partition, offset);
        if (records.empty())
            throw usage_error(
                fmt::format("--record: no client record was ever written at {}", text),
                "check the offset and the partition name, which has the form orders-0");
        return records;
    }
    std::size_t const hash = text.find_last_of("#/");
    if (hash == std::string::npos)
        throw usage_error(fmt::format("--record: \"{}\" does not identify a record", text),
                          "use a form such as orders-0@9812 or payments[0]#41");
    std::uint64_t const number = number_behind(hash);
    std::string const client = text.substr(0, hash);
    if (start.run.scenario->external) {
        if (auto const record = kafka::explain::find_sent_record(cluster, client, number))
            return {*record};
        throw usage_error(fmt::format("--record: {} was never sent", text),
                          "an external client is named after its client ID");
    }
    for (std::uint32_t i = 0; i < cluster.clients().size(); ++i)
        if (cluster.names().client(i) == client)
            return {{i, number}};
    throw usage_error(fmt::format("--record: there is no client \"{}\"", client),
                      "client names have the form payments[0]");
}

// `explain --likelihood x.json`: the option may have a value, but this is none of it.
ExplainArguments with_file_given_back(ExplainArguments arguments)
{
    std::vector<std::string>& moments = arguments.likelihood;
    bool const is_number =
        !moments.empty() && moments.front().find_first_not_of("0123456789") == std::string::npos;
    if (arguments.files.empty() && !moments.empty() && !is_number)
        arguments.files.push_back(std::exchange(moments.front(), {}));
    return arguments;
}

ExitCode explain_as_told(ExplainArguments const& arguments)
{
    ExplainWishes const options = read_options(arguments);
    RerunBudget budget;
    if (!arguments.budget.empty())
        budget.most_ms = (read_time("--time-budget", arguments.budget) - sim::Instant{}).ms();
    ExplainedRun start = read_start(arguments);
    ExplainReport report;
    report.flaw = start.flaw;
    report.served = start.run.scenario->external != nullptr;
    std::optional<PhaseProgress> progress(std::in_place, !options.quiet, "running the scenario");
    if (!arguments.record.empty())
        for (kafka::RecordId const record : read_records(arguments.record, start)) {
            Cluster cluster(start.run.scenario, start.run.seed);
            report.lives.push_back(kafka::explain::life_of(cluster, record));
            auto& life = report.lives.back();
            if (auto const text = decoded_record(start.run.scenario, start.run.seed, life.name);
                !text.empty())
                life.end += "; it has " + text;
        }
    else
        find_complaint(start, arguments, report);
    start.run.alone.variants.front().first_seed = start.run.seed;
    report.title = start.run.title();
    report.repeat = start.run.alone.command();
    if (!report.complaints.empty())
        explain_complaint(start, options, report, budget, *progress);
    if (!report.complaints.empty() && start.run.scenario->has_program_workload())
        explain_programs(start.run, arguments.full, report);
    if (!report.complaints.empty())
        add_decoded_record(start.run.scenario, start.run.seed, report.complaints[report.chosen]);
    progress->set_phase("recording the run");
    if (start.known && !report.course &&
        (report.complaints.empty() ||
         asks_where_time_went(*start.run.scenario, report.complaints[report.chosen])))
        report.course =
            course_of({start.run.scenario, start.run.seed, start.run.until, *start.known});
    progress.reset();
    Paint const paint{shows_color(arguments.color, stdout)};
    fmt::print("{}", options.format == "json"  ? explain_json(report)
                     : options.format == "dot" ? explain_dot(report)
                                               : explain_text(report, arguments.full, paint));
    std::fflush(stdout);
    for (std::string const& omission : budget.omissions)
        fmt::print(stderr,
                   "odradek: the search ended without determining {}; use {} to search longer\n",
                   omission, budget.most_ms ? "a larger --time-budget" : "--time-budget 60s");
    if (!options.reports.empty())
        report::write_reports(options.reports,
                              {.kind = "explain",
                               .title = report.title,
                               .command = report.repeat,
                               .text = explain_text(report, arguments.full, Paint{})},
                              {{.scenario = start.run.scenario,
                                .seed = start.run.seed,
                                .found_out = report::found_out_by(report)}});
    fmt::print(stderr, "repeat: {}\n", report.repeat);
    return ExitCode::held;
}

}  // namespace

ExplainReport explain_served_verdict(Report const& verdict)
{
    RunRecord const& record = verdict.runs.front();
    NamedRun run;
    run.scenario = verdict.sweep->variants.front().scenario;
    run.seed = record.seed;
    ExplainReport report;
    report.title = run.title();
    report.repeat = verdict.repeat();
    report.served = true;
    report.end = record.result.end;
    report.account = record.result.records;
    report.complaints = explainable_findings(record);
    if (auto const chosen = choose_finding(report.complaints, {}, "")) {
        report.chosen = *chosen;
        explain_served_run(run, report);
    }
    return report;
}

static ExitCode explain(ExplainArguments const& arguments)
{
    return explain_as_told(with_file_given_back(arguments));
}

static void explain_options(Options& options, ExplainArguments& a)
{
    options.value("FILE", a.files, "FILE",
                  "A scenario file, a built-in example, a run folder written by `run --out`, or a "
                  "run's repeat command in quotes.");
    options.value(
        "--exhibit", a.exhibit, "NAME",
        "Enable a known bug and explain its effect (see `museum list`). FILE is then optional.");
    options.flag("--with-fix", a.with_fix,
                 "Run the exhibit with its bug fixed. Requires --exhibit.");
    options.value(
        "--seed", a.seed, "N",
        "Explain this seed (default: the first of the scenario's seeds that has a violation).");
    options.value("--variant", a.variant, "N|NAME",
                  "Select a variant of the scenario's sweep, by name or by index (from 0).");
    options.set(a);
    options.value("--violation", a.violation, "N|NAME",
                  "Select the violation to explain, by name or by number (from 1).");
    options.value(
        "--record", a.record, "TOPIC-PARTITION@OFFSET|CLIENT#NUMBER",
        "Trace one record instead of a violation, for example orders-0@9812 or payments[0]#41.");
    options.value("--backend", a.backend, "plugin:LIB",
                  "Store the disks through this plugin (default: that of a quoted command).");
    options.flag("--full", a.full, "Show the full causal history instead of one screen.");
    options.optional_value("--likelihood", a.likelihood, "[K]",
                           "Estimate the probability of the violation at K points in the run "
                           "(default: 10) by reseeding there, and show which step raised it most.");
    options.value("--branches", a.branches, "N",
                  "Try N random continuations at each point of --likelihood (default: 10).");
    options.time_budget(
        a.budget, "Stop searching for causes after this time, for example 60s (default: after 30 "
                  "to 200 reruns, fewer for longer runs).");
    options.jobs(a);
    options.value("--format", a.format, "text|json|dot",
                  "Select the output format (default: text); dot is for Graphviz.");
    add_reports(options, a.reports);
    options.quiet(a);
    options.color(a);
}

Subcommand explain_verb()
{
    return {explain_options, explain,
            "Examples:\n"
            "  odradek explain first-failure\n"
            "  odradek explain out/first-failure/latest\n"
            "\n"
            "Exit codes: 0 explained, also if the run failed; errors as for `run`.\n"};
}

}  // namespace odradek::cli
