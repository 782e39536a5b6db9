// `odradek run FILE`: every variant of the sweep with every seed, many at a time, and one verdict.
#include <algorithm>
#include <cstdio>
#include <deque>
#include <filesystem>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/commands/run/reckoning.h"
#include "tools/cli/commands/verbs.h"
#include "tools/cli/host/jobs.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/folders/data_storage.h"
#include "tools/cli/runner/folders/folder.h"
#include "tools/cli/runner/loading/chosen_variants.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/loading/load.h"
#include "tools/cli/runner/loading/named_run.h"
#include "tools/cli/runner/options/report_files.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/results/result_text.h"
#include "tools/cli/runner/results/story_choice.h"
#include "tools/cli/runner/results/summary.h"
#include "tools/cli/runner/results/violation_causes.h"
#include "tools/cli/runner/runs/all_runs.h"
#include "tools/cli/runner/runs/arguments.h"
#include "tools/cli/runner/runs/determinism.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

using kafka::Scenario;

// The options that were typed, understood.
struct RunOptions {
    bool json{false};
    ExitCodeStyle style{ExitCodeStyle::plain};
    std::optional<std::uint64_t> seed;
    bool random_seed{false};
    std::optional<SeedRange> seeds;
    std::optional<sim::Instant> until;
    unsigned jobs{1};
    std::optional<sim::Ratio> run_twice;  // Which share of the runs.
    bool check_reckoning{false};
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
    if (!arguments.seed.empty() && !arguments.seeds.empty())
        throw usage_error("--seed and --seeds cannot be used together");
    options.random_seed = arguments.seed == "random";
    if (!arguments.seed.empty() && !options.random_seed)
        options.seed = read_seed("--seed", arguments.seed);
    if (!arguments.seeds.empty())
        options.seeds = read_seeds(arguments.seeds);
    if (!arguments.until.empty())
        options.until = read_time("--until", arguments.until);
    options.jobs = read_jobs(arguments.jobs);
    if (!arguments.check_determinism.empty())
        options.run_twice = read_share("--check-determinism", arguments.check_determinism.front());
    options.check_reckoning = arguments.check_reckoning;
    if (!arguments.real.empty() && !arguments.reports.empty())
        throw usage_error("--report cannot be used with --real",
                          "reports are only available for simulated runs");
    options.reports = read_reports(arguments.reports);
    options.story =
        read_story_choice(arguments.from, arguments.to, arguments.about, arguments.story);
    return options;
}

Sweep plan(std::string const& file, RunArguments const& arguments, RunOptions const& options,
           std::vector<Scenario> const& all)
{
    Sweep sweep;
    sweep.file = file;
    sweep.variants_in_file = all.size();
    std::optional<std::uint64_t> drawn;
    for (std::size_t const number : chosen_variants(all, arguments.variant)) {
        auto const scenario = std::make_shared<Scenario const>(all[number]);
        kafka::Run const& run = scenario->run;
        Variant variant{number, scenario, 0, static_cast<std::uint64_t>(run.seeds), true};
        bool const given = options.seed || (options.seeds && options.seeds->has_first);
        if (options.seed)
            variant.first_seed = *options.seed;
        else if (given)
            variant.first_seed = options.seeds->first;
        else if (run.seed && !options.random_seed)
            variant.first_seed = *run.seed;
        else {
            if (!drawn)
                drawn = random_seed();
            variant.first_seed = *drawn;
        }
        if (options.seeds) {
            variant.seeds = options.seeds->count;
            variant.chosen = options.seeds->chosen;
        } else if (options.seed)
            variant.seeds = 1;
        variant.whole = variant.seeds >= static_cast<std::uint64_t>(run.seeds) && !options.until;
        sweep.variants.push_back(std::move(variant));
    }
    constexpr std::uint64_t most = 10'000'000;
    std::uint64_t runs = 0;
    for (Variant const& variant : sweep.variants) {
        if (variant.seeds == 0 || variant.seeds > most - runs)
            throw usage_error(fmt::format("--seeds: the limit is {} runs per command", most),
                              "use smaller ranges, as in --seeds 1..1000000");
        runs += variant.seeds;
    }
    if (drawn && !arguments.quiet)
        fmt::print(stderr, "odradek: using random seed {}\n", *drawn);
    sweep.settings = settings_of(arguments);
    if (arguments.lenient_config)
        sweep.options += " --lenient-config";
    if (!arguments.until.empty())
        sweep.options += " --until " + shell_word(arguments.until);
    return sweep;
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

class Runner {
public:
    Runner(RunArguments const& arguments, RunOptions const& options, Sweep const& sweep,
           DataPlan const& data)
        : arguments_(arguments),
          options_(options),
          sweep_(sweep),
          data_(data),
          stories_(arguments.story, options.json, sweep),
          watch_{interrupted_flag()},
          progress_(!arguments.quiet && !(stories_.wanted() && shows_color("auto", stdout)))
    {
        records_.resize(sweep.run_count());
        shown_.runs = sweep.run_count();
    }

    Report perform()
    {
        catch_interrupts();
        catch_crashes(number(ExitCode::internal, options_.style));
        std::size_t const done = in_order(
            records_.size(), options_.jobs, [this](std::size_t run) { work(run); },
            [this](std::size_t run) { finished(run); }, [this] { show_progress(); },
            interrupted_flag());
        progress_.clear();
        Report report{&sweep_, {}, interrupted_flag(), {}, ExitCode::held};
        for (std::size_t run = 0; run < done; ++run)
            report.runs.push_back(std::move(records_[run]));
        judge(report);
        return report;
    }

    std::int64_t virtual_ns() const { return watch_.virtual_ns; }

private:
    void work(std::size_t run)
    {
        std::size_t const number = sweep_.variant_of(run);
        RunRequest request{sweep_.variants[number].scenario,
                           sweep_.seed_of(run),
                           options_.until,
                           {},
                           arguments_.verbose};
        CrashNote const note("repeat: " + sweep_.command(run));
        std::unique_ptr<sim::Storage> const storage =
            open_data(data_, *request.scenario, request.seed);
        request.storage = storage.get();
        std::optional<RunFolder> folder;
        std::string not_kept;  // Why the folder is not complete; the run goes on.
        try {
            if (!arguments_.out.empty())
                folder.emplace(arguments_.out, *request.scenario, request.seed);
        } catch (UserError const& error) {
            if (!is_full_disk(error))
                throw;
            not_kept = error.file + ": " + error.message;
        }
        if (folder || stories_.wanted())
            request.story = [&](sim::StoryEvent const& event, std::string_view lines) {
                if (folder)
                    folder->add_story(lines);
                if (stories_.wanted())
                    stories_.add(run, options_.story.lines_of(event));
            };
        if (folder)
            request.history = [&](kafka::history::History const& history) {
                folder->write_history(history);
            };
        RunRecord record = run_one(request, watch_);
        record.variant = number;
        if (options_.json || arguments_.verbose || folder)
            name_causes(record, {request.scenario, request.seed, request.until});
        if (options_.run_twice && is_in_share(run, *options_.run_twice))
            run_twice(record, request, watch_.interrupted);
        if (options_.check_reckoning)
            check_reckoning(record, request, watch_.interrupted);
        try {
            if (folder)
                folder->finish(one_run_json(sweep_, record), record);
        } catch (UserError const& error) {
            not_kept = error.file + ": " + error.message;
        }
        if (record.storage_failure.empty())
            record.storage_failure = not_kept;
        records_[run] = std::move(record);
    }

    void finished(std::size_t run)
    {
        RunRecord const& record = records_[run];
        ++shown_.runs_done;
        shown_.failed += record.outcome == Outcome::violated || record.outcome == Outcome::broken;
        stories_.print(run);
        if (!arguments_.out.empty())
            point_latest(records_[run]);
    }

    void point_latest(RunRecord& record) const
    {
        try {
            RunFolder::point_latest(arguments_.out, *sweep_.variants[record.variant].scenario,
                                    record.seed);
        } catch (UserError const& error) {
            if (record.storage_failure.empty())
                record.storage_failure = error.file + ": " + error.message;
        }
    }

    void show_progress()
    {
        shown_.events = watch_.events;
        shown_.virtual_ns = watch_.virtual_ns;
        progress_.show(shown_);
    }

    RunArguments const& arguments_;
    RunOptions const& options_;
    Sweep const& sweep_;
    DataPlan const& data_;
    Stories stories_;
    Watch watch_;
    Progress shown_;
    ProgressLine progress_;
    std::vector<RunRecord> records_;
};

void print_tail(Report const& report, RunArguments const& arguments, std::int64_t virtual_ns,
                std::int64_t wall_ms)
{
    if (!arguments.quiet)
        fmt::print(
            stderr, "{} in {}.{:03} s{}\n",
            report.runs.size() == 1 ? "1 run" : fmt::format("{} runs", report.runs.size()),
            wall_ms / 1000, wall_ms % 1000,
            wall_ms == 0 ? "" : fmt::format(" ({}x real time)", virtual_ns / 1'000'000 / wall_ms));
    fmt::print(stderr, "repeat: {}\n", report.repeat());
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
    kafka::ReadResult const read = refuse_external_workloads(load(file, arguments), file);
    print_load_diagnostics(file, read, arguments);
    if (read.has_errors())
        return ExitCode::invalid;
    Sweep sweep = plan(file, arguments, options, read.variants);
    if (arguments.print_resolved) {
        print_resolved(sweep);
        return ExitCode::held;
    }
    check_choice(options.story, sweep.variants, options.until);
    DataPlan const data = plan_data(arguments, sweep, options.jobs);
    // What repeats the run needs no files, unless somebody asks for them.
    if (sweep.variants.front().scenario->storage.backend != "memory")
        sweep.options += " --backend memory";
    Stopwatch const watch;
    Runner runner(arguments, options, sweep, data);
    Report report = runner.perform();
    name_printed_causes(report, options.until);
    print_run_result(report, arguments, arguments.story);
    print_tail(report, arguments, runner.virtual_ns(), watch.milliseconds());
    if (!options.reports.empty())
        entry_points.run_reports(options.reports, report, arguments, options.until);
    return report.code;
}

}  // namespace

static ExitCode run(RunArguments const& arguments)
{
    if (!arguments.real.empty())
        require_real_support();
    if (!arguments.reports.empty())
        require_complete_program();
    return run_as_told(with_file_after_share(arguments));
}

Verb run_verb() { return {run_options, run}; }

}  // namespace odradek::cli
