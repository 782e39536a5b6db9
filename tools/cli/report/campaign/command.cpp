#include "tools/cli/report/campaign/command.h"

#include <fmt/format.h>

#include "tools/cli/host/signals.h"
#include "tools/cli/output/values.h"
#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/output.h"
#include "tools/cli/runner/campaign/conductor.h"
#include "tools/cli/runner/campaign/guided/finding_files.h"
#include "tools/cli/runner/campaign/plan.h"
#include "tools/cli/runner/runs/determinism.h"

namespace odradek::cli {

namespace {

// Finishes the folder. Returns the error, or an empty string.
std::string try_finish_folder(SweepFolder& folder, CampaignResult const& result)
{
    try {
        folder.finish(result, campaign_csv(result), campaign_json(result));
        return {};
    } catch (UserError const& error) {
        return error.file + ": " + error.message;
    }
}

void print_sweep_epilogue(CampaignResult const& result, Conductor const& conductor,
                          SweepArguments const& arguments, bool keep_going)
{
    if (!arguments.quiet) {
        CampaignRunner const& runner = conductor.runner();
        Progress const& totals = runner.totals;
        if (conductor.resumed_count() != 0)
            fmt::print(stderr, "{} {} were already complete\n", conductor.resumed_count(),
                       result.campaign->units());
        if (totals.runs_done != 0)
            fmt::print(stderr, "{} {}, {} ms of CPU time each\n",
                       result.campaign->count_text(totals.runs_done), runner.timing_text(),
                       conductor.cpu_us() / 1000 / static_cast<std::int64_t>(totals.runs_done));
        std::size_t const remaining = result.planned_count() - result.run_count();
        std::string const out =
            arguments.out.empty() || arguments.with_programs
                ? ""
                : fmt::format(": odradek sweep --out {}", shell_word(arguments.out));
        bool const stopped = !keep_going && result.code != ExitCode::interrupted &&
                             !runner.out_of_time() && remaining != 0;
        if (runner.out_of_time() && remaining != 0)
            fmt::print(stderr, "the time budget of {} expired after {} of {} {}\n",
                       arguments.time_budget, result.run_count(), result.planned_count(),
                       result.campaign->units());
        if (stopped)
            fmt::print(stderr,
                       "stopped at the first failure; --keep-going runs the remaining {}{}\n",
                       remaining, out.empty() ? "" : out + " --keep-going");
        else if (remaining != 0 && !out.empty())
            fmt::print(stderr, "to resume the remaining {}{}\n", remaining, out);
    }
    // The text of a failed test already has this command.
    if (!arguments.with_programs || arguments.format != "text" || result.code != ExitCode::violated)
        fmt::print(stderr, "repeat: {}\n", result.repeat());
}

}  // namespace

SweepOptions read_sweep_options(SweepArguments const& arguments)
{
    SweepOptions options;
    options.jobs = read_jobs(arguments.jobs);
    options.keep_going = arguments.keep_going;
    options.quiet = arguments.quiet;
    if (!arguments.time_budget.empty())
        options.budget_ms = read_time("--time-budget", arguments.time_budget).ns / 1'000'000;
    if (!arguments.run_limit.empty())
        options.run_limit_s =
            (read_time("--run-limit", arguments.run_limit).ns + 999'999'999) / 1'000'000'000;
    if (!arguments.shard.empty())
        options.shard = read_shard(arguments.shard);
    if (!arguments.check_determinism.empty())
        options.run_twice = read_share("--check-determinism", arguments.check_determinism.back());
    return options;
}

std::unique_ptr<Campaign> read_or_refuse(SweepArguments const& arguments)
{
    auto const refuse = [&] {
        std::string command = arguments.with_programs ? "odradek test" : "odradek sweep";
        for (std::string const& file : arguments.files)
            command += " " + shell_word(file);
        if (!arguments.out.empty())
            note_refusal(arguments.out, command);
    };
    try {
        std::unique_ptr<Campaign> campaign = plan_campaign(arguments);
        if (campaign == nullptr)
            refuse();
        return campaign;
    } catch (UserError const&) {
        refuse();
        throw;
    }
}

ExitCode run_campaign(Campaign const& campaign, SweepArguments const& arguments,
                      SweepOptions const& options, RunExecutor const& executor)
{
    std::optional<SweepFolder> folder;
    if (!arguments.out.empty())
        folder.emplace(
            arguments.out, campaign,
            FolderUse{
                options.shard, options.keep_going, arguments.replace, {}, arguments.with_programs});
    if (arguments.plan_only) {
        fmt::print("{}", campaign_plan(sum_up(campaign, options.shard, {}, false)));
        return ExitCode::held;
    }
    Conductor conductor(campaign, options, executor, folder ? &*folder : nullptr);
    if (folder)
        conductor.resume_from(folder->runs(campaign));
    RunsDone done = conductor.perform();
    executor.finish(done);
    save_findings(campaign, done, arguments.out);
    CampaignResult result = sum_up(campaign, options.shard, std::move(done), interrupted_flag(),
                                   read_max_inconclusive(arguments));
    std::string folder_error = conductor.folder_failure();
    if (folder && folder_error.empty() && !interrupted_flag())
        folder_error = try_finish_folder(*folder, result);
    if (!folder_error.empty() &&
        (result.code == ExitCode::held || result.code == ExitCode::inconclusive))
        result.code = ExitCode::io;
    put_out(result, arguments);
    if (!folder_error.empty())
        fmt::print(stderr, "odradek: {}; the result is valid, but the --out folder is incomplete\n",
                   folder_error);
    print_sweep_epilogue(result, conductor, arguments, options.keep_going);
    return result.code;
}

void add_run_selection(Options& options, SweepArguments& a)
{
    options.seed(a);
    options.value("--seeds", a.seeds, "N|A..B|A,B,...",
                  "Run each variant with N consecutive seeds starting at the scenario's seed, the "
                  "range A to B, or a list such as 2,5,9..12.");
    options.value(
        "--variant", a.variant, "N|NAME",
        "Run only this variant of each scenario's sweep, given by name or zero-based index.");
    options.value("--set", a.set, "/POINTER=VALUE",
                  "Override a field in every scenario. A list creates one variant per value, as in "
                  "--set /run/kafka=[3.9,4.4], unless the field takes that array. May be "
                  "repeated.");
}

void add_sweep_control(Options& options, SweepArguments& a)
{
    options.flag("--replace", a.replace,
                 "Overwrite a different sweep in the --out folder instead of failing.");
    options.flag(
        "--plan", a.plan_only,
        "List the planned runs and initialize the --out folder, without running anything.");
    options.flag("--keep-going", a.keep_going, "Continue after a run fails.");
    options.time_budget(
        a.time_budget,
        "Stop after this much wall-clock time, such as 10m, and report the completed "
        "runs. An incomplete sweep without failures is inconclusive.");
    options.value("--run-limit", a.run_limit, "TIME",
                  "Fail any run that uses more CPU time than this, such as 60s.");
    options.value("--shard", a.shard, "I/N",
                  "Run shard I of N, counting from 1. Combine the shards with `odradek merge`.");
}

}  // namespace odradek::cli
