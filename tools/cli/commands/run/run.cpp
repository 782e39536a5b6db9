// `odradek run FILE`: every variant of the sweep with every seed, many at a time, and one verdict.
#include <cstdio>
#include <deque>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/commands/run/reckoning.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/execution/execute_run.h"
#include "tools/cli/runner/execution/sweep_planner.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/options/report_files.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/results/story_choice.h"
#include "tools/cli/runner/results/summary.h"
#include "tools/cli/runner/results/symptoms/symptom_trials.h"
#include "tools/cli/runner/runs/all_runs.h"
#include "tools/cli/runner/runs/arguments.h"
#include "tools/cli/runner/runs/campaign_runner.h"
#include "tools/cli/runner/runs/determinism.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

// The options that were typed, understood.
struct RunOptions {
    bool json{false};
    ExitCodeStyle style{ExitCodeStyle::plain};
    std::optional<SeedRange> seeds;
    std::optional<sim::Instant> until;
    unsigned jobs{1};
    std::optional<sim::Ratio> run_twice;  // Which share of the runs.
    std::vector<ReportFile> reports;
    StoryChoice story;
};

RunOptions read_run_options(RunArguments const& arguments)
{
    if (arguments.with_fix && arguments.exhibit.empty())
        throw usage_error("--with-fix needs --exhibit", "`odradek museum list` lists exhibits");
    if (arguments.files.empty() && arguments.exhibit.empty())
        throw usage_error("run needs a scenario file", "try `odradek run first-failure`");
    if (arguments.files.size() > 1)
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          "run takes one scenario file");
    RunOptions options;
    options.json = is_json(arguments.format);
    options.style = read_exit_code_style(arguments.exit_code_style);
    choose("--color", arguments.color, {"auto", "always", "never"});
    // `--seed random` replaces only the first of the scenario's seeds.
    if (!arguments.seeds.empty() || (!arguments.seed.empty() && arguments.seed != "random"))
        options.seeds = read_seeds(selected_seeds(arguments));
    if (!arguments.until.empty())
        options.until = read_time("--until", arguments.until);
    options.jobs = read_jobs(arguments.jobs);
    if (!arguments.check_determinism.empty())
        options.run_twice = read_share("--check-determinism", arguments.check_determinism.front());
    if (!arguments.real.empty() && !arguments.reports.empty())
        throw usage_error("--report cannot be used with --real",
                          "reports are only available for simulated runs");
    check_symptom(arguments.symptom);
    if (!arguments.symptom.empty() && (!arguments.real.empty() || options.until))
        throw usage_error("--symptom cannot be used with --real or --until",
                          "it needs a simulated run that reaches its end");
    options.reports = read_reports(arguments.reports, arguments.quiet);
    options.story =
        read_story_choice(arguments.from, arguments.to, arguments.about, arguments.story);
    return options;
}

void print_resolved(Sweep const& sweep)
{
    bool const several = sweep.variants.size() > 1;
    std::string text = several ? "[\n" : "";
    for (Variant const& variant : sweep.variants) {
        std::string document = kafka::resolved_json(*variant.scenario);
        while (document.ends_with('\n'))
            document.pop_back();
        text += document;
        text += several && &variant != &sweep.variants.back() ? ",\n" : "\n";
    }
    fmt::print("{}{}", text, several ? "]\n" : "");
}

// Where the stories of runs go: at once to stdout when there is one run only, else when it is their
// turn.
class Stories {
public:
    Stories(bool wanted, bool json, Sweep const& sweep) : sweep_(sweep), wanted_(wanted && !json)
    {
        texts_.resize(sweep.run_count());
    }

    bool wanted() const { return wanted_; }
    void add(std::size_t run, std::string_view lines)
    {
        if (texts_.size() == 1)
            std::fwrite(lines.data(), 1, lines.size(), stdout);
        else
            texts_[run] += lines;
    }
    void print(std::size_t run)
    {
        if (!wanted_)
            return;
        if (texts_.size() > 1) {
            Variant const& variant = sweep_.variants[sweep_.variant_of(run)];
            fmt::print("== {}{}seed {}\n\n{}", variant_text(variant),
                       variant.scenario->variant.empty() ? "" : ", ", sweep_.seed_of(run),
                       texts_[run]);
            texts_[run] = {};
        }
        fmt::print("\n");
    }

private:
    Sweep const& sweep_;
    bool wanted_;
    std::deque<std::string> texts_;  // By run.
};

RunRecord run_seed(std::size_t run, Sweep const& sweep, RunArguments const& arguments,
                   RunOptions const& options, DataPlan const& data, Stories& stories, Watch& watch)
{
    RunPlan plan{.data = data,
                 .out = arguments.out,
                 .runs_twice = options.run_twice && is_in_share(run, *options.run_twice)};
    plan.request.until = options.until;
    plan.request.routine = arguments.verbose;
    // Several seeds are summarized like a sweep.
    plan.request.tracks_delays = sweep.run_count() == sweep.variants.size();
    plan.request.tracks_episodes = !arguments.symptom.empty();
    if (stories.wanted())
        plan.request.story = [&](sim::StoryEvent const& event, std::string_view) {
            stories.add(run, options.story.lines_of(event));
        };
    plan.examine = [&](RunRecord& record, RunRequest const& request) {
        if (kafka::explain::FailedRun const again{request.scenario, request.seed};
            !arguments.symptom.empty())
            record.symptom =
                std::make_shared<SymptomAnswer>(answer_symptom(arguments.symptom, record, &again));
        if (arguments.check_reckoning)
            check_reckoning(record, request, watch.interrupted);
        if (!arguments.client_events.empty() && record.outcome != Outcome::broken &&
            record.outcome != Outcome::interrupted)
            keep_write_error(record, [&] {
                write_output(arguments.client_events, entry_points.run_client_events(request));
            });
    };
    return execute_run(sweep, run, plan, watch);
}

// Only the first run of a variant that has the symptom is shown.
void test_shown_settings(Report& report, Watch& watch)
{
    std::set<std::size_t> variants;
    for (RunRecord& run : report.runs) {
        if (!run.symptom || !run.symptom->is_present() || !variants.insert(run.variant).second)
            continue;
        SymptomAnswer answer = *run.symptom;
        test_named_settings(answer, run, {report.sweep->variants[run.variant].scenario, run.seed},
                            watch);
        run.symptom = std::make_shared<SymptomAnswer>(std::move(answer));
    }
}

ExitCode run_and_print(Sweep const& sweep, RunArguments const& arguments, RunOptions const& options,
                       DataPlan const& data)
{
    Stories stories(arguments.story, options.json, sweep);
    CampaignRunner runner(options.jobs,
                          arguments.quiet || (stories.wanted() && shows_color("auto", stdout)));
    catch_crashes(number(ExitCode::internal, options.style));
    Report report;
    report.sweep = &sweep;
    runner.run(
        sweep.run_count(),
        [&](std::size_t run) {
            return run_seed(run, sweep, arguments, options, data, stories, runner.watch);
        },
        [&](std::size_t run, RunRecord record) {
            runner.totals.failed += has_failed(record);
            stories.print(run);
            if (!arguments.out.empty())
                keep_write_error(record, [&] {
                    RunFolder::point_latest(arguments.out, *sweep.variants[record.variant].scenario,
                                            record.seed);
                });
            report.runs.push_back(std::move(record));
        });
    test_shown_settings(report, runner.watch);
    report.interrupted = interrupted_flag();
    judge(report);
    print_run_result(report, arguments, arguments.story);
    if (!arguments.quiet)
        fmt::print(stderr, "{} {}\n", counted(report.runs.size(), "run"), runner.timing_text());
    if (!options.reports.empty())
        entry_points.run_reports(options.reports, report, arguments, options.until);
    fmt::print(stderr, "repeat: {}\n", report.repeat());
    return report.code;
}

// `run --check-determinism x.json`: the option may have a value, but this is none of it.
RunArguments with_file_after_share(RunArguments arguments)
{
    std::vector<std::string>& share = arguments.check_determinism;
    if (arguments.files.empty() && !share.empty() && !is_share(share.front()))
        arguments.files.push_back(std::exchange(share.front(), {}));
    return arguments;
}

ExitCode run_as_told(RunArguments const& arguments)
{
    RunOptions const options = read_run_options(arguments);
    if (!arguments.real.empty())
        return entry_points.real_run(arguments);
    std::string const file =
        arguments.files.empty() ? need_exhibit(arguments.exhibit).file : arguments.files.front();
    SweepPlanner planner(arguments, options.seeds);
    Sweep sweep = empty_sweep(file, arguments);
    planner.add_variants(sweep, refuse_external_workloads(load(file, arguments), file));
    if (!planner.finish({&sweep, 1}))
        return ExitCode::invalid;
    if (arguments.print_resolved) {
        print_resolved(sweep);
        return ExitCode::held;
    }
    if (!arguments.client_events.empty() && (sweep.run_count() != 1 || options.until))
        throw usage_error("--client-events needs one complete run",
                          "choose it with --variant and --seed, and omit --until");
    if (!arguments.client_events.empty())
        check_output(arguments.client_events);
    check_choice(options.story, sweep.variants, options.until);
    DataPlan const data = plan_data(arguments, sweep, options.jobs);
    // What repeats the run needs no files, unless somebody asks for them.
    if (is_plugin_backend(data.backend))
        sweep.options += plugin_options(data);
    else if (sweep.variants.front().scenario->storage.backend != "memory")
        sweep.options += " --backend memory";
    return run_and_print(sweep, arguments, options, data);
}

}  // namespace

static ExitCode run(RunArguments const& arguments)
{
    require_real_support(arguments);
    if (!arguments.reports.empty() || !arguments.client_events.empty() ||
        is_plugin_backend(arguments.backend))
        require_complete_program();
    return run_as_told(with_file_after_share(arguments));
}

Subcommand run_verb()
{
    return {run_options, run,
            "Examples:\n  odradek run leader-crash --story\n  odradek run leader-crash --seeds "
            "1..200 --jobs 8\n  odradek run x.json --set /run/duration=60s --out out\n\nThe "
            "result goes to stdout and everything else to stderr. The last line on stderr\nis a "
            "command that repeats the run.\nExit codes: 0 passed; 1 failed; 2 inconclusive; 3 "
            "not deterministic;\n64 usage error; 65 invalid scenario; 70 internal error; 71 out "
            "of memory;\n74 I/O error; 130 interrupted.\n"};
}

}  // namespace odradek::cli
