// `odradek sweep FILE...`: many files, variants and seeds, in as many processes as there are cores.
// What ends such a process is a finding like any other, with the seed that did it.
#include <algorithm>
#include <cstdio>
#include <limits>
#include <optional>
#include <utility>

#include <fmt/core.h>
#include <sys/resource.h>

#include "tools/run/determinism.h"
#include "tools/run/folder.h"
#include "tools/run/result_json.h"
#include "tools/sweep/folder.h"
#include "tools/sweep/formats.h"
#include "tools/sweep/output.h"
#include "tools/sweep/plan.h"
#include "tools/sweep/processes.h"
#include "tools/terminal/signals.h"
#include "tools/terminal/terminal.h"
#include "tools/text/error_text.h"
#include "tools/text/user_error.h"
#include "tools/text/values.h"
#include "tools/verbs.h"

namespace odradek::cli {

namespace {

constexpr std::size_t none = std::numeric_limits<std::size_t>::max();

struct SweepOptions {
    unsigned jobs{1};
    std::optional<std::int64_t> budget_ms;
    std::optional<std::int64_t> run_limit_s;
    std::optional<sim::Ratio> run_twice;  // Which share of the runs.
    Shard shard;
};

SweepOptions read_sweep_options(SweepArguments const& arguments)
{
    SweepOptions options;
    options.jobs = read_jobs(arguments.jobs);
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

// An order is "run 12" or "keep 12".
std::size_t run_in(std::string const& order)
{
    return std::stoul(order.substr(order.find(' ') + 1));
}

// ---- In the other processes.

// The system ends this process when it has used so much more CPU time; it counts whole seconds.
void limit_cpu(std::int64_t seconds)
{
    rusage used{};
    getrusage(RUSAGE_SELF, &used);
    rlimit limit{};
    getrlimit(RLIMIT_CPU, &limit);
    limit.rlim_cur = static_cast<rlim_t>(used.ru_utime.tv_sec + used.ru_stime.tv_sec + 1 + seconds);
    setrlimit(RLIMIT_CPU, &limit);
}

// An answer that is no line of a run: why its folder could not be written.
constexpr std::string_view not_kept = "not kept: ";

// "run 12" gives the line of run 12; "keep 12" too, and leaves its folder.
class Labour {
public:
    Labour(Campaign const& campaign, SweepOptions const& options, std::string out)
        : campaign_(campaign), options_(options), out_(std::move(out))
    {
    }

    std::string operator()(std::string const& order) const
    {
        if (!order.starts_with("keep"))
            return done(order);
        try {
            return done(order);
        } catch (UserError const& error) {
            return std::string{not_kept} + error.file + ": " + error.message;
        }
    }

private:
    std::string done(std::string const& order) const
    {
        set_exit_code_for_want_of_memory(static_cast<int>(ExitCode::memory));
        std::size_t const run = run_in(order);
        if (options_.run_limit_s)
            limit_cpu(*options_.run_limit_s);
        Campaign::Part const& part = campaign_.parts()[campaign_.part_of(run)];
        RunRequest request{campaign_.variant_of(part).scenario, campaign_.seed_of(run)};
        Watch watch{interrupted_flag()};
        RunLine line;
        line.run = run;
        if (order.starts_with("keep")) {
            RunFolder folder(out_, *request.scenario, request.seed);
            request.story = [&](sim::StoryEvent const&, std::string_view lines) {
                folder.add_story(lines);
            };
            request.history = [&](kafka::history::History const& history) {
                folder.write_history(history);
            };
            line.record = run_one(request, watch);
            line.record.variant = part.variant;
            folder.finish(one_run_json(campaign_.sweep_of(part), line.record), line.record);
        } else {
            line.record = run_one(request, watch);
            if (options_.run_twice && is_in_share(run, *options_.run_twice)) {
                // Two more runs, and each event of them compared.
                if (options_.run_limit_s)
                    limit_cpu(4 * *options_.run_limit_s);
                run_twice(line.record, request, interrupted_flag());
            }
        }
        line.laws = laws_of(line.record);
        keep_little(line.record);
        return write_run_line(line, Cost::told);
    }

    Campaign const& campaign_;
    SweepOptions const& options_;
    std::string out_;
};

// ---- In this one.

// What a sanitizer or an assertion said in one line that does not depend on addresses; or nothing.
std::string gist_of(std::string const& last_words)
{
    for (std::string_view const sign :
         {"SUMMARY: ", "runtime error: ", "what():  ", "Assertion "}) {
        std::size_t const at = last_words.find(sign);
        if (at == std::string::npos)
            continue;
        std::size_t const end = std::min(last_words.find('\n', at), last_words.size());
        return ": " + last_words.substr(at, end - at);
    }
    return {};
}

class Conductor {
public:
    Conductor(Campaign const& campaign, SweepArguments const& arguments,
              SweepOptions const& options, bool keep_going, SweepFolder* folder)
        : campaign_(campaign),
          arguments_(arguments),
          options_(options),
          keep_going_(keep_going),
          folder_(folder),
          progress_(!arguments.quiet)
    {
    }

    // What an earlier start has left. A run that broke the program is tried again: the memory of
    // the machine may have been to blame.
    void take_up(std::vector<RunLine> lines)
    {
        for (RunLine& line : lines)
            if (line.record.outcome != Outcome::broken) {
                if (has_failed(line.record))
                    stop_behind(campaign_.turn_of(line.run));
                done_.add(campaign_, std::move(line));
            }
        taken_up_ = done_.records.size();
    }

    RunsDone perform()
    {
        catch_interrupts();
        std::size_t mine = 0;
        for (std::size_t turn = 0; turn < campaign_.run_count(); ++turn)
            mine += campaign_.is_in(options_.shard, turn);
        shown_.runs = mine - taken_up_;
        run_all();
        if (stop_ != none)
            done_.cut_behind(campaign_, stop_);
        if (!arguments_.out.empty() && !interrupted_flag() && folder_failure_.empty())
            keep_failures();
        progress_.clear();
        return std::move(done_);
    }

    bool out_of_time() const
    {
        return options_.budget_ms && watch_.milliseconds() >= *options_.budget_ms;
    }
    std::size_t taken_up() const { return taken_up_; }
    std::string const& folder_failure() const { return folder_failure_; }  // Or empty.
    Progress const& shown() const { return shown_; }
    std::int64_t cpu_us() const { return cpu_us_; }
    std::int64_t milliseconds() const { return watch_.milliseconds(); }

private:
    void run_all()
    {
        Processes processes(options_.jobs, Labour(campaign_, options_, arguments_.out));
        while (!interrupted_flag() && !out_of_time()) {
            while (processes.has_room() && give_next(processes)) {
            }
            if (!is_waiting(processes))
                break;
            for (Processes::Done const& done : processes.wait(200))
                take(done);
            progress_.show(shown_);
        }
    }

    void stop_behind(std::size_t turn)
    {
        if (!keep_going_)
            stop_ = std::min(stop_, turn);
    }

    bool give_next(Processes& processes)
    {
        while (next_turn_ < campaign_.run_count() && next_turn_ < stop_) {
            std::size_t const turn = next_turn_++;
            std::size_t const run = campaign_.run_at(turn);
            if (!campaign_.is_in(options_.shard, turn) || done_.records.contains(run))
                continue;
            processes.give(fmt::format("run {}", run));
            return true;
        }
        return false;
    }

    // For a run that counts. When one has failed, those of later turns do not any more.
    bool is_waiting(Processes const& processes) const
    {
        std::vector<std::string> const orders = processes.orders();
        return std::any_of(orders.begin(), orders.end(), [&](std::string const& order) {
            return campaign_.turn_of(run_in(order)) < stop_;
        });
    }

    bool took_too_long(Processes::Done const& done) const
    {
        return options_.run_limit_s && done.death.ends_with("SIGXCPU");
    }

    RunLine line_of(Processes::Done const& done)
    {
        if (done.death.empty())
            return read_run_line(done.answer, campaign_);
        RunLine line;
        line.run = run_in(done.order);
        std::size_t const part = campaign_.part_of(line.run);
        line.record.variant = campaign_.parts()[part].variant;
        line.record.seed = line.record.result.seed = campaign_.seed_of(line.run);
        line.record.outcome = Outcome::broken;
        line.record.error =
            took_too_long(done) ? fmt::format("the run exceeded the limit of {} s of CPU time",
                                              *options_.run_limit_s)
            : done.death.ends_with(fmt::format(" {}", static_cast<int>(ExitCode::memory)))
                ? too_little_memory
            : done.death.ends_with("SIGKILL") && done.last_words.empty()
                ? "the worker process was killed by SIGKILL, possibly because memory ran out; try "
                  "fewer --jobs"
                : "the worker process " + done.death + gist_of(done.last_words);
        if (!done.last_words.empty() && !arguments_.quiet) {
            progress_.clear();
            fmt::print(stderr, "odradek: {}: the worker process {}:\n{}\n",
                       campaign_.title(line.run), done.death, done.last_words);
        }
        return line;
    }

    void take(Processes::Done const& done)
    {
        RunLine line = line_of(done);
        std::size_t const turn = campaign_.turn_of(line.run);
        RunRecord const& record = line.record;
        ++shown_.runs_done;
        shown_.events += record.result.events;
        shown_.virtual_ns += record.result.end.ns;
        cpu_us_ += record.cpu_us;
        if (has_failed(record)) {
            ++shown_.failed;
            stop_behind(turn);
        }
        line.laws = done_.laws.add(campaign_.part_of(line.run), turn, line.laws);
        keep(line);
        done_.records.insert_or_assign(line.run, std::move(line.record));
    }

    // A disk that is full ends the keeping, not the sweep: what it finds is said in any case.
    void keep(RunLine const& line)
    {
        if (folder_ == nullptr || !folder_failure_.empty())
            return;
        try {
            folder_->add(write_run_line(line, Cost::left_out));
        } catch (UserError const& error) {
            folder_failure_ = error.file + ": " + error.message;
        }
    }

    // Runs the first failures again, with their story and history. They must fail again.
    void keep_failures()
    {
        std::vector<std::size_t> runs = runs_to_keep(campaign_, done_);
        std::reverse(runs.begin(), runs.end());
        Processes processes(options_.jobs, Labour(campaign_, options_, arguments_.out));
        while (!interrupted_flag() && (!runs.empty() || processes.at_work())) {
            while (processes.has_room() && !runs.empty()) {
                processes.give(fmt::format("keep {}", runs.back()));
                runs.pop_back();
            }
            for (Processes::Done const& done : processes.wait(200))
                compare(done);
        }
    }

    void compare(Processes::Done const& done)
    {
        if (done.answer.starts_with(not_kept)) {
            folder_failure_ = done.answer.substr(not_kept.size());
            return;
        }
        RunRecord& first = done_.records.at(run_in(done.order));
        if (!done.death.empty()) {
            // With its story a run takes longer: that it was too long now says nothing of it.
            if (first.outcome != Outcome::broken && !took_too_long(done))
                first.divergence = fmt::format("a rerun {}\n", done.death);
            return;
        }
        RunRecord const second = read_run_line(done.answer, campaign_).record;
        if (first.outcome != Outcome::broken && second.result.digest != first.result.digest)
            first.divergence = fmt::format("the digest was {}, but a rerun produced {}\n",
                                           first.result.digest, second.result.digest);
    }

    Campaign const& campaign_;
    SweepArguments const& arguments_;
    SweepOptions const& options_;
    bool keep_going_;
    SweepFolder* folder_;
    ProgressLine progress_;
    Progress shown_;
    Stopwatch watch_;
    RunsDone done_;
    std::size_t taken_up_{0};
    std::size_t next_turn_{0};
    std::string folder_failure_;
    std::size_t stop_{none};  // The turn of the first run that failed, if that ends the sweep.
    std::int64_t cpu_us_{0};
};

std::unique_ptr<Campaign> read_scenarios(SweepArguments const& arguments)
{
    std::vector<kafka::Diagnostic> diagnostics;
    std::unique_ptr<Campaign> campaign = plan_campaign(arguments, diagnostics);
    if (campaign == nullptr && arguments.format == "json")
        fmt::print("{}", errors_json(diagnostics, ExitCode::invalid));
    else if (campaign == nullptr || !arguments.quiet)
        fmt::print(stderr, "{}",
                   paint_diagnostics(kafka::render(diagnostics),
                                     Paint{shows_color(arguments.color, stderr)}));
    return campaign;
}

// An older sweep in --out is not taken for one that cannot be read.
std::unique_ptr<Campaign> read_or_refuse(SweepArguments const& arguments)
{
    auto const refuse = [&] {
        std::string command = "odradek sweep";
        for (std::string const& file : arguments.files)
            command += " " + shell_word(file);
        if (!arguments.out.empty())
            note_refusal(arguments.out, command);
    };
    try {
        std::unique_ptr<Campaign> campaign = read_scenarios(arguments);
        if (campaign == nullptr)
            refuse();
        return campaign;
    } catch (UserError const&) {
        refuse();
        throw;
    }
}

// Without a file: what DIR holds already.
SweepPlan plan_in_folder(SweepArguments const& arguments)
{
    if (arguments.out.empty())
        throw usage_error(
            "sweep needs a scenario file, a folder of scenarios or the name of a built-in example",
            "try `odradek sweep chaos --seeds 20`");
    if (!arguments.seeds.empty() || !arguments.set.empty() || !arguments.variant.empty() ||
        !arguments.shard.empty())
        throw usage_error("a sweep resumed from --out keeps its original settings",
                          "you can change --keep-going, --jobs, --time-budget and --run-limit");
    return read_plan(arguments.out);
}

// Why the folder is not complete; empty if it is.
std::string failure_to_finish(SweepFolder& folder, CampaignResult const& result)
{
    try {
        folder.finish(result);
        return {};
    } catch (UserError const& error) {
        return error.file + ": " + error.message;
    }
}

void print_tail(CampaignResult const& result, Conductor const& conductor,
                SweepArguments const& arguments, bool keep_going)
{
    if (!arguments.quiet) {
        Progress const& shown = conductor.shown();
        std::int64_t const ms = conductor.milliseconds();
        if (conductor.taken_up() != 0)
            fmt::print(stderr, "{} runs were already complete\n", conductor.taken_up());
        if (shown.runs_done != 0)
            fmt::print(stderr, "{} run{} in {}.{:03} s ({}x real time), {} ms of CPU time each\n",
                       shown.runs_done, shown.runs_done == 1 ? "" : "s", ms / 1000, ms % 1000,
                       shown.virtual_ns / 1'000'000 / std::max<std::int64_t>(ms, 1),
                       conductor.cpu_us() / 1000 / static_cast<std::int64_t>(shown.runs_done));
        std::size_t const left = result.planned_count() - result.run_count();
        std::string const out = arguments.out.empty() ? ""
                                                      : fmt::format(": odradek sweep --out {}",
                                                                    shell_word(arguments.out));
        bool const stopped = !keep_going && result.code != ExitCode::interrupted &&
                             !conductor.out_of_time() && left != 0;
        if (conductor.out_of_time() && left != 0)
            fmt::print(stderr, "the time budget of {} expired after {} of {} runs\n",
                       arguments.time_budget, result.run_count(), result.planned_count());
        if (stopped)
            fmt::print(stderr,
                       "stopped at the first failure; --keep-going runs the remaining {}{}\n", left,
                       out.empty() ? "" : out + " --keep-going");
        else if (left != 0 && !out.empty())
            fmt::print(stderr, "to resume the remaining {}{}\n", left, out);
    }
    fmt::print(stderr, "repeat: {}\n", result.repeat());
}

}  // namespace

static ExitCode sweep(SweepArguments const& arguments)
{
    read_output_options(arguments);
    SweepOptions options = read_sweep_options(arguments);
    bool keep_going = arguments.keep_going;
    std::unique_ptr<Campaign> campaign;
    if (arguments.files.empty()) {
        SweepPlan plan = plan_in_folder(arguments);
        campaign = std::move(plan.campaign);
        options.shard = plan.shard;
        keep_going = keep_going || plan.keep_going;
    } else {
        campaign = read_or_refuse(arguments);
    }
    if (campaign == nullptr)
        return ExitCode::invalid;
    std::optional<SweepFolder> folder;
    if (!arguments.out.empty())
        folder.emplace(arguments.out, *campaign,
                       FolderUse{options.shard, keep_going, arguments.replace, {}});
    if (arguments.plan_only) {
        fmt::print("{}", campaign_plan(sum_up(*campaign, options.shard, {}, false)));
        return ExitCode::held;
    }
    Conductor conductor(*campaign, arguments, options, keep_going, folder ? &*folder : nullptr);
    if (folder)
        conductor.take_up(folder->runs(*campaign));
    RunsDone done = conductor.perform();
    CampaignResult result = sum_up(*campaign, options.shard, std::move(done), interrupted_flag());
    std::string not_written = conductor.folder_failure();
    if (folder && not_written.empty() && !interrupted_flag())
        not_written = failure_to_finish(*folder, result);
    if (!not_written.empty() &&
        (result.code == ExitCode::held || result.code == ExitCode::inconclusive))
        result.code = ExitCode::io;
    put_out(result, arguments);
    if (!not_written.empty())
        fmt::print(stderr, "odradek: {}; the result is valid, but the --out folder is incomplete\n",
                   not_written);
    print_tail(result, conductor, arguments, keep_going);
    return result.code;
}

static void sweep_options(Options& options, SweepArguments& a)
{
    options.value("FILE", a.files, "FILE...",
                  "Scenarios to run: files, folders, or built-in examples by name or folder. Omit "
                  "them to resume the sweep in --out.");
    options.value("--seeds", a.seeds, "N|A..B|A,B,...",
                  "Run each variant with N consecutive seeds starting at the scenario's seed, the "
                  "range A to B, or a list such as 2,5,9..12.");
    options.value(
        "--variant", a.variant, "N|NAME",
        "Run only this variant of each scenario's sweep, given by name or zero-based index.");
    options.value("--set", a.set, "/POINTER=VALUE",
                  "Override a field in every scenario. A list creates one variant per value, as in "
                  "--set /run/kafka=[3.9,4.4]. May be repeated.");
    options.value("--out", a.out, "DIR",
                  "Save every result, and the traces of failed runs, in DIR. An interrupted sweep "
                  "can resume from there.");
    options.flag("--replace", a.replace,
                 "Overwrite a different sweep in the --out folder instead of failing.");
    options.flag(
        "--plan", a.plan_only,
        "List the planned runs and initialize the --out folder, without running anything.");
    options.flag("--keep-going", a.keep_going, "Continue after a run fails.");
    options.value("--time-budget", a.time_budget, "TIME",
                  "Stop after this much wall-clock time, such as 10m, and report the completed "
                  "runs. An incomplete sweep without failures is inconclusive.");
    options.value("--run-limit", a.run_limit, "TIME",
                  "Fail any run that uses more CPU time than this, such as 60s.");
    options.value("--shard", a.shard, "I/N",
                  "Run shard I of N, counting from 1. Combine the shards with `odradek merge`.");
    options.value(
        "--jobs", a.jobs, "N",
        "Use N worker processes (default: one per core). The result does not depend on N.");
    options.lenient_config(a);
    add_result(options, a);
    options.value("--check-determinism", a.check_determinism, "SHARE",
                  "Run this fraction of the seeds, such as 5%, twice with different memory layouts "
                  "and compare every event.");
}

Verb sweep_verb() { return {sweep_options, sweep}; }

}  // namespace odradek::cli
