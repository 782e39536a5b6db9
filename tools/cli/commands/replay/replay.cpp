// `odradek replay RUN`: a run once more, to its end or to a moment, held against what was saved of
// it; and what comes of it when something else happens from there on.
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/cluster/cluster.h"
#include "model/cluster/findings/finding_list.h"
#include "model/scenario/units.h"
#include "tools/cli/commands/replay/applied_faults.h"
#include "tools/cli/commands/replay/program_change.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/more_steps.h"
#include "tools/cli/runner/loading/named_run.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/results/outcome_figures.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/results/result_text.h"
#include "tools/cli/runner/results/story_choice.h"
#include "tools/cli/runner/results/summary.h"
#include "tools/cli/runner/runs/arguments.h"
#include "tools/cli/runner/runs/causes.h"
#include "tools/library/applied_steps.h"

namespace odradek::cli {

namespace {

struct ReplayArguments : ScenarioArguments, StoryArguments {
    std::string event;              // replay, debug: the number of an event.
    std::vector<std::string> then;  // replay: steps, as JSON or in files.
    std::string backend;
};

using kafka::Cluster;
using Json = nlohmann::ordered_json;

// Where to stop; nothing: at the end.
struct Moment {
    std::optional<sim::Instant> time;
    std::optional<std::uint64_t> event;
    char const* option{""};  // Who says so.

    bool given() const { return time || event; }
};

Moment moment_of(ReplayArguments const& arguments, NamedRun const& run)
{
    if (!arguments.until.empty() && !arguments.event.empty())
        throw usage_error("--until and --event cannot be used together");
    if (!arguments.until.empty())
        return {read_time("--until", arguments.until), {}, "--until"};
    if (!arguments.event.empty())
        return {{}, read_event("--event", arguments.event), "--event"};
    return {run.until, {}, "--until"};
}

// False: interrupted.
bool run_while(Cluster& cluster, std::function<bool()> const& wanted)
{
    constexpr std::uint64_t events_between_looks = 1024;
    while (wanted() && cluster.step())
        if (cluster.events_handled() % events_between_looks == 0 && interrupted_flag())
            return false;
    return true;
}

bool run_to(Cluster& cluster, Moment const& moment)
{
    if (moment.event) {
        bool const goes_on = run_while(cluster, [&] {
            return cluster.events_handled() == 0 || cluster.last().event.seq != *moment.event;
        });
        if (goes_on && cluster.over())
            throw usage_error(
                fmt::format("--event {}: the run ended without an event of that number",
                            *moment.event),
                "find event numbers with `odradek debug`, or in the violations of --format json");
        return goes_on;
    }
    if (!moment.time)
        return run_while(cluster, [] { return true; });
    auto const is_before = [&] {
        return cluster.events_handled() == 0 || cluster.next_event_time() <= *moment.time;
    };
    if (!run_while(cluster, is_before))
        return false;
    cluster.run_until(*moment.time);
    return true;
}

// As far as the saved run went, if it was stopped: after the same event, at the same moment.
bool run_as_saved(Cluster& cluster, SavedRun const& saved)
{
    bool const was_stopped =
        saved.end && saved.events != 0 &&
        saved.events < static_cast<std::uint64_t>(cluster.scenario().run.max_events);
    if (!was_stopped)
        return run_to(cluster, {});
    if (!run_while(cluster, [&] { return cluster.events_handled() < saved.events; }))
        return false;
    if (!cluster.over() && cluster.next_event_time() > *saved.end)
        cluster.run_until(*saved.end);
    return true;
}

void conclude_run(Cluster& cluster, bool finished, Moment const& moment, RunRecord& record)
{
    if (finished) {
        bool const stopped = !cluster.over();
        conclude(cluster, moment.given() ? moment.option : "the end of the saved run", record);
        name_cluster_causes(cluster, stopped, record);
        return;
    }
    record.result = cluster.stop("interrupted");
    record.outcome = Outcome::interrupted;
}

// A saved run that passed was judged together with the other runs of its command.
RunShare share_of(NamedRun const& run)
{
    if (!run.saved)
        return RunShare::all;
    auto const file =
        std::filesystem::path(run.saved->scenario_path).replace_filename("result.json");
    if (!std::filesystem::exists(file))
        return RunShare::all;
    Json const saved = Json::parse(read_file(file.string()), nullptr, false);
    return saved.contains("exitCode") && saved["exitCode"] == 0 ? RunShare::part : RunShare::all;
}

Report report_of(NamedRun const& run, RunRecord record)
{
    Report report{&run.alone, {}, record.outcome == Outcome::interrupted, {}, ExitCode::held};
    report.runs.push_back(std::move(record));
    judge(report, share_of(run));
    return report;
}

RunRecord new_record(NamedRun const& run)
{
    RunRecord record;
    record.seed = run.seed;
    record.result.seed = run.seed;
    return record;
}

NamedRun run_to_replay(ReplayArguments const& arguments)
{
    std::string const& given = arguments.files.front();

    std::error_code ignored;
    if ((arguments.seed.empty() && arguments.set.empty() && arguments.then.empty()) ||
        !std::filesystem::exists(std::filesystem::path(given) / program_settings_file, ignored))
        return find_run(given, {.seed = arguments.seed,
                                .variant = arguments.variant,
                                .set = {},
                                .quiet = arguments.quiet,
                                .backend = arguments.backend});
    NamedRun const run = find_run(given, {});
    Cluster cluster(run.scenario, run.seed);
    if (auto const moment = moment_of(arguments, run); moment.given() && !arguments.then.empty())
        run_to(cluster, moment);
    std::vector<std::string> steps;
    for (std::string const& change : arguments.then) {
        if (read_fault_edit(change))
            refuse_change_of_served_run("--then");
        steps.push_back(steps_in_change(change));
    }
    refuse_change_of_program_run(run, {arguments.seed, "", arguments.set}, steps, cluster.now());
}

// A replay has the checks of this build, so it cannot clear a run that failed or was inconclusive
// for a reason that it lacks.
void compare_verdict(NamedRun const& run, RunRecord& record)
{
    if (record.outcome != Outcome::held && record.outcome != Outcome::expected)
        return;
    if (run.lacks_its_plugin())
        kafka::leave_unfinished(record.result, "the saved run failed on its storage backend; name "
                                               "its plugin with --backend plugin:LIB");
    else if (run.saved && run.saved->complete && !run.has_saved_mismatch &&
             (run.saved->outcome == to_string(Outcome::violated) ||
              run.saved->outcome == to_string(Outcome::inconclusive)))
        record.result.findings.push_back(kafka::Finding::doubt(
            "verdict-differs", "",
            fmt::format("the replay passes, but the saved run was {}; its result.json has the "
                        "reason, and build {} repeats it",
                        run.saved->outcome, run.saved->build)));
    else
        return;
    kafka::decide_verdict(record.result);
    record.outcome = Outcome::inconclusive;
}

class Replay {
public:
    explicit Replay(ReplayArguments const& arguments)
        : arguments_(arguments),
          json_(is_json(arguments.format)),
          story_(arguments.story && !json_),
          choice_(
              read_story_choice(arguments.from, arguments.to, arguments.about, arguments.story)),
          run_(run_to_replay(arguments)),
          moment_(moment_of(arguments, run_)),
          note_("repeat: " + command())
    {
    }

    ExitCode perform()
    {
        if (run_.scenario->external && (!arguments_.then.empty() || !arguments_.set.empty()))
            refuse_change_of_served_run(arguments_.then.empty() ? "--set" : "--then");
        if ((is_plugin_backend(run_.data.backend) || run_.has_saved_mismatch) &&
            (!arguments_.then.empty() || !arguments_.set.empty()))
            throw usage_error(
                "--then and --set compare runs in memory, without their plugin",
                "name the run without --backend, or change it with `odradek run --set`");
        if (arguments_.then.empty() && arguments_.set.empty())  // These can add names and time.
            check_choice(choice_, run_.alone.variants, moment_.time);
        bool const is_another_run =
            moment_.given() || !arguments_.then.empty() || !arguments_.set.empty();
        if (!arguments_.quiet && is_another_run)
            run_.warn_of_other_build();
        ExitCode const code = !arguments_.then.empty()  ? branch()
                              : !arguments_.set.empty() ? change()
                                                        : repeat();
        std::fflush(stdout);
        if (!arguments_.quiet && stopped_)
            fmt::print(stderr, "to inspect this state: odradek debug {}{} {}\n",
                       shell_word(run_.given), run_.over_name,
                       moment_.event
                           ? fmt::format("--event {}", *moment_.event)
                           : "--until " + kafka::duration_text(*moment_.time - sim::Instant{}));
        fmt::print(stderr, "repeat: {}\n", command());
        return code;
    }

private:
    void tell_story(Cluster& cluster) const
    {
        cluster.listen(
            [this](sim::StoryEvent const& event) { fmt::print("{}", choice_.lines_of(event)); },
            arguments_.verbose ? sim::Telling::everything : sim::Telling::decisions);
    }

    std::string command() const
    {
        std::string text = "odradek replay " + shell_word(run_.given);
        auto const add = [&](char const* option, std::string const& value) {
            if (!value.empty())
                text += fmt::format(" {} {}", option, shell_word(value));
        };
        add("--seed", arguments_.seed);
        add("--variant", arguments_.variant);
        for (std::string const& set : arguments_.set)
            add("--set", set);
        add("--backend", arguments_.backend);
        add("--until", arguments_.until);
        add("--event", arguments_.event);
        for (std::string const& step : arguments_.then)
            add("--then", step);
        return text;
    }

    // Where something else is tried, a folder of another build is only a beginning: the comparison
    // is between two runs of this one.
    void check_beginning(std::string const& digest, bool comparable)
    {
        if (run_.saved && is_of_this_build(*run_.saved))
            check(digest, comparable);
    }

    // Is it the run that was saved, where that can be said?
    void check(std::string const& digest, bool comparable)
    {
        if (!run_.saved || !comparable)
            return;
        SavedRun const& saved = *run_.saved;
        if (saved.digest.empty()) {
            if (!arguments_.quiet)
                fmt::print(stderr,
                           "odradek: {} is incomplete, so the replay cannot be compared with it\n",
                           run_.given);
        } else if (digest != saved.digest) {
            std::fflush(stdout);
            throw UserError{
                ExitCode::nondeterminism, run_.given,
                fmt::format("the replay differs from the saved run: digest {}, saved digest {}",
                            digest, saved.digest),
                cause_of_difference(saved)};
        } else {
            same_ = true;
        }
    }

    // An equal digest means little if the replay has dropped a part of the scenario.
    bool has_new_doubt(Report const& report) const
    {
        return run_.saved->complete && report.runs.front().outcome == Outcome::inconclusive &&
               run_.saved->outcome != to_string(Outcome::inconclusive);
    }

    std::string result_text(Report const& report) const
    {
        return arguments_.verbose ? report_text(report, true, paint())
                                  : run_summary(report, {}, paint());
    }

    ExitCode repeat()
    {
        RunRecord record = new_record(run_);
        bool finished = false;
        RunStorage const storage(run_.data, *run_.scenario, run_.seed);
        keep_failure(record, [&] {
            Cluster cluster(run_.scenario, run_.seed, storage.get());
            cluster.track_delays();
            if (story_)
                tell_story(cluster);
            finished = run_.saved && !moment_.given() ? run_as_saved(cluster, *run_.saved)
                                                      : run_to(cluster, moment_);
            stopped_ = moment_.given() && !cluster.over();
            conclude_run(cluster, finished, moment_, record);
        });
        if (storage.get() != nullptr) {
            storage.get()->finish(record.result.end);
            record.storage_failure = storage.get()->failure();
        }
        compare_verdict(run_, record);
        if (story_)
            fmt::print("\n");
        Report const report = report_of(run_, std::move(record));
        std::string const digest = report.runs.front().result.digest;
        bool const comparable = finished && !moment_.given();
        if (json_) {
            check(digest, comparable);
            Json json = Json::parse(report_json(report));
            if (same_ && !has_new_doubt(report))
                json["sameAsSaved"] = true;
            fmt::print("{}", dump(json));
        } else {
            fmt::print("{}", result_text(report));
            check(digest, comparable);
            if (same_ && !has_new_doubt(report))
                fmt::print("SAME  digest {}, as saved by build {}\n", digest, run_.saved->build);
        }
        return report.code;
    }

    // The world as it is at the moment, twice: one goes on, in the other something else happens.
    ExitCode branch()
    {
        if (!arguments_.set.empty())
            throw usage_error(
                "--then and --set cannot be used together",
                "--set changes the run from the start, while --then changes it midway");
        RunRecord as_it_was = new_record(run_);
        RunRecord with_it = new_record(run_);
        NamedRun changed = run_;
        std::string where;
        bool finished = true;
        keep_failure(as_it_was, [&] {
            Cluster cluster(run_.scenario, run_.seed);
            cluster.track_delays();
            finished = run_to(cluster, moment_.given() ? moment_ : Moment{sim::Instant{}, {}, ""});
            if (!finished)
                return;
            where = fmt::format("from {} on", sim::to_string(cluster.now()));
            keep_failure(with_it, [&] { finished = run_with_changes(cluster, changed, with_it); });
            if (!finished)
                return;
            finished = run_to(cluster, {});
            conclude_run(cluster, finished, {}, as_it_was);
        });
        if (!finished)
            return ExitCode::interrupted;
        if (where.empty())
            return repeat();  // It breaks before that moment, and says why.
        if (changed.scenario != run_.scenario)
            where = "from the start";
        check_beginning(as_it_was.result.digest, run_.saved && run_.saved->complete);
        return compare(changed, as_it_was, std::move(with_it),
                       fmt::format("{}: {}", where, fmt::join(arguments_.then, ", ")));
    }

    // `changed` gets the scenario in which faults have been skipped or moved.
    bool run_with_changes(Cluster const& start, NamedRun& changed, RunRecord& record)
    {
        auto cluster = std::make_unique<Cluster>(start);
        AppliedSteps steps(run_.scenario);
        for (std::string const& change : arguments_.then) {
            std::optional<FaultEdit> const edit = read_fault_edit(change);
            if (!edit) {
                steps.add_timeline(steps_in_change(change), "--then", *cluster);
                continue;
            }
            if (!run_to(*cluster, {}))
                return false;
            changed.scenario = AppliedFaults(*cluster, steps).edited(*edit);
            changed.alone.variants.front().scenario = changed.scenario;
            steps = AppliedSteps(changed.scenario);
            cluster = std::make_unique<Cluster>(changed.scenario, run_.seed);
            cluster->track_delays();
            if (!run_to(*cluster, {start.now(), {}, ""}))
                return false;
        }
        Cluster& other = *cluster;
        if (story_)
            tell_story(other);
        bool const finished = run_to(other, {});
        if (story_)
            fmt::print("\n");
        conclude_run(other, finished, {}, record);
        return finished;
    }

    // The same run of a scenario that says something else.
    ExitCode change()
    {
        NamedRun const changed =
            find_run(arguments_.files.front(),
                     {arguments_.seed, arguments_.variant, arguments_.set, arguments_.quiet});
        RunRecord as_it_was = new_record(run_);
        RunRecord with_it = new_record(changed);
        bool finished = true;
        auto const run_it = [&](NamedRun const& run, bool tells, RunRecord& record) {
            keep_failure(record, [&] {
                Cluster cluster(run.scenario, run.seed);
                if (tells)
                    tell_story(cluster);
                finished = finished && run_to(cluster, moment_);
                conclude_run(cluster, finished, moment_, record);
            });
        };
        run_it(run_, false, as_it_was);
        run_it(changed, story_, with_it);
        if (!finished)
            return ExitCode::interrupted;
        if (story_)
            fmt::print("\n");
        check_beginning(as_it_was.result.digest,
                        !moment_.given() && run_.saved && run_.saved->complete);
        return compare(changed, as_it_was, std::move(with_it),
                       fmt::format("with {}", fmt::join(arguments_.set, ", ")));
    }

    ExitCode compare(NamedRun const& run, RunRecord const& as_it_was, RunRecord with_it,
                     std::string const& what)
    {
        std::vector<FigurePair> const figures = compare_outcomes(as_it_was, with_it);
        Report const report = report_of(run, std::move(with_it));
        if (json_) {
            Json json = Json::parse(report_json(report));
            Json& compared = json["compared"] = {{"what", what}, {"figures", Json::array()}};
            for (FigurePair const& figure : figures)
                compared["figures"].push_back(
                    {{"name", figure.name}, {"asItWas", figure.left}, {"withIt", figure.right}});
            fmt::print("{}", dump(json));
        } else {
            fmt::print("{}\n{}\n{}", result_text(report), what,
                       figures_text(figures, "original", "changed"));
        }
        return report.code;
    }

    Paint paint() const { return Paint{shows_color(arguments_.color, stdout)}; }

    ReplayArguments const& arguments_;
    bool json_;
    bool story_;
    StoryChoice choice_;
    NamedRun run_;
    Moment moment_;
    CrashNote note_;
    bool same_{false};
    bool stopped_{false};  // At the moment that was asked for.
};

}  // namespace

static ExitCode replay(ReplayArguments const& arguments)
{
    if (arguments.files.empty())
        throw usage_error("replay needs a run", "pass a folder written by `odradek run FILE --out "
                                                "DIR`, or a quoted `odradek run` command");
    if (arguments.files.size() > 1)
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          "put the whole `odradek run` command in quotes");
    ExitCodeStyle const style = read_exit_code_style(arguments.exit_code_style);
    choose("--color", arguments.color, {"auto", "always", "never"});
    catch_interrupts();
    catch_crashes(number(ExitCode::internal, style));
    return Replay(arguments).perform();
}

static void replay_options(Options& options, ReplayArguments& a)
{
    options.value("RUN", a.files, "RUN",
                  "Run to replay: a folder written by `run --out`, a quoted `odradek run` command, "
                  "or a scenario.");
    options.value("--backend", a.backend, "plugin:LIB",
                  "Store the disks through this plugin (default: that of a quoted command).");
    options.value("--until", a.until, "TIME", "Stop at this virtual time, such as 9.5s.");
    options.value("--event", a.event, "N", "Stop after event N.");
    options.json_value(
        "--then", a.then, "CHANGE",
        "Change the run at the --until or --event point, then continue. CHANGE is a timeline step, "
        "such as {\"do\":\"crash\",\"target\":\"broker:2\"}, a file of steps, or the "
        "debugger's `skip N` or `move N TIME`. A step without a trigger runs immediately. May be "
        "repeated.");
    options.value(
        "--set", a.set, "/POINTER=VALUE",
        "Override a scenario field and compare the result with the original run. May be repeated.");
    options.value("--seed", a.seed, "N", "Use this seed instead of the run's own.");
    options.variant(a);
    story_options(options, a);
    options.format(a);
    options.flag("-v,--verbose", a.verbose,
                 "Print the full result, and include routine events in the --story trace.");
    options.quiet(a, "warnings or hints");
    options.color(a);
    options.exit_code_style(a);
}

Subcommand replay_verb()
{
    return {replay_options, replay,
            "Examples:\n"
            "  odradek replay out/x/latest\n"
            "  odradek replay 'odradek run x.json --seed 7' --until 20s --story\n"
            "  odradek replay out/x/latest --until 20s \\\n"
            "      --then '{\"do\":\"crash\",\"target\":\"leader:orders-0\",\"for\":\"5s\"}'\n"
            "  odradek replay out/x/latest --set /workloads/payments/config/acks=all\n"
            "\n"
            "Exit codes: 3 the replay differs from the saved run; otherwise as for `run`.\n"};
}

}  // namespace odradek::cli
