// `odradek shrink`: find how a run fails, write it out without chance, and leave out all that the
// failure can do without.
#include <algorithm>
#include <atomic>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "model/analysis/shrink/written_out.h"
#include "model/base/text/spelling.h"
#include "model/cluster/cluster.h"
#include "model/cluster/storage_check.h"
#include "model/scenario/concise.h"
#include "sim/engine/engine_failure.h"
#include "sim/ensure.h"
#include "tools/cli/commands/shrink/programs/shrink_programs.h"
#include "tools/cli/commands/shrink/report.h"
#include "tools/cli/runner/shrinking/shrinking.h"
#include "tools/cli/runner/shrinking/target.h"
#include "tools/cli/runner/shrinking/words.h"
#include "tools/cli/host/jobs.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/loading/named_run.h"
#include "tools/cli/runner/loading/scenario_name.h"
#include "tools/cli/runner/options/verb.h"
#include "tools/cli/runner/runs/entry_points.h"

namespace odradek::cli {

namespace {

using kafka::Scenario;

// A run that fails, or the first of several.
struct Beginning {
    NamedRun run;
    std::uint64_t seeds{1};
    std::vector<std::string> judges;  // Who must speak of an exhibit's flaw.
    std::optional<RunRecord> record;
    std::optional<ShrinkTarget> breach;
    std::set<std::string> others;  // What went wrong that nobody asked for.
};

bool fails_on_its_plugin(NamedRun const& run)
{
    if (!is_plugin_backend(run.data.backend))
        return run.lacks_its_plugin();
    RunStorage const storage(run.data, *run.scenario, run.seed);
    RunRequest request{run.scenario, run.seed, run.until, {}};
    request.storage = storage.get();
    Watch watch{interrupted_flag()};
    return std::ranges::contains(run_one(request, watch).result.findings, kafka::storage_mismatch,
                                 &kafka::Finding::name);
}

Beginning read_beginning(ShrinkArguments const& arguments)
{
    if (arguments.files.empty() && arguments.exhibit.empty())
        throw usage_error("shrink needs a failing scenario or run folder",
                          "try `odradek shrink --exhibit chaos-finds-truncation-high-watermark`");
    if (arguments.files.size() > 1)
        throw usage_error(fmt::format("unexpected argument \"{}\"", arguments.files[1]),
                          "shrink takes one scenario or run");
    std::string given = arguments.files.empty() ? "" : arguments.files.front();
    Beginning start;
    if (!arguments.exhibit.empty() || arguments.lenient_config) {
        std::string line = "odradek run";
        if (!given.empty())
            line += " " + shell_word(given);
        if (!arguments.exhibit.empty()) {
            kafka::Exhibit const exhibit = need_exhibit(arguments.exhibit, given).exhibit;
            start.judges = exhibit.judges;
            start.seeds = static_cast<std::uint64_t>(std::max<std::int64_t>(exhibit.seeds, 1));
            line += " --exhibit " + shell_word(arguments.exhibit);
        }
        if (arguments.lenient_config)
            line += " --lenient-config";
        given = line;
    }
    start.run = find_run(given, {arguments.seed, arguments.variant, arguments.set, arguments.quiet,
                                 arguments.programs.starts_programs(), arguments.instances, ""});
    if (fails_on_its_plugin(start.run))
        throw usage_error("the run fails on its storage plugin, which shrink does not use",
                          "`odradek storage verify --backend plugin:LIB` finds the fewest calls");
    bool const has_programs = start.run.scenario->has_program_workload();
    if (!has_programs && (arguments.programs != ProgramArguments{} || !arguments.instances.empty()))
        throw usage_error("the options for programs need a run with programs",
                          "name the program after `--`");
    if (!has_programs && start.run.scenario->external)
        refuse_change_of_served_run("shrink");
    if (!arguments.quiet)
        start.run.warn_of_other_build();
    start.seeds = std::max(start.seeds, static_cast<std::uint64_t>(start.run.scenario->run.seeds));
    if (!arguments.seed.empty() || start.run.saved)
        start.seeds = 1;
    return start;
}

// Runs its seeds until one fails.
void find_failure(Beginning& start, ShrinkArguments const& arguments, unsigned jobs)
{
    constexpr std::uint64_t most = 10'000'000;
    if (start.seeds > most)
        throw usage_error(fmt::format("run.seeds: the limit is {} runs per command", most),
                          "choose a failing seed with --seed");
    std::vector<std::unique_ptr<RunRecord>> records(start.seeds);
    std::atomic<bool> stop{false};
    Watch watch{interrupted_flag()};
    ProgressLine progress(!arguments.quiet);
    std::size_t tried = 0;
    in_order(
        records.size(), jobs,
        [&](std::size_t i) {
            RunRequest request;
            request.scenario = start.run.scenario;
            request.seed = start.run.seed + i;
            records[i] = std::make_unique<RunRecord>(run_one(request, watch));
        },
        [&](std::size_t i) {
            if (start.breach)
                return;
            tried = i + 1;
            std::unique_ptr<RunRecord> const record = std::move(records[i]);
            std::vector<ShrinkTarget> const all = shrink_targets(*record);
            start.breach = choose_target(all, arguments.violation, start.judges);
            if (!start.breach) {
                for (ShrinkTarget const& other : all)
                    start.others.insert(other.name);
                return;
            }
            start.record = std::move(*record);
            stop = true;
        },
        [&] {
            progress.say(
                fmt::format("searching for a failing seed: {} of {}", tried, records.size()));
            if (interrupted_flag())
                stop = true;
        },
        stop);
    if (start.breach)
        start.run.seed = start.record->seed;
}

// A judge who speaks while the run goes on is heard at once, and every run is over with that.
void hear_early(Beginning& start)
{
    if (start.breach->is_internal_error())
        return;
    RunRequest request;
    request.scenario = start.run.scenario;
    request.seed = start.run.seed;
    request.enough = {start.breach->name};
    Watch watch{interrupted_flag()};
    RunRecord early = run_one(request, watch);
    ShrinkTarget wanted = *start.breach;
    wanted.stops_run = true;
    for (ShrinkTarget& breach : shrink_targets(early))
        if (breach.reproduces(wanted)) {
            start.breach = std::move(breach);
            start.record = std::move(early);
            return;
        }
}

UserError nothing_to_shrink(Beginning const& start, std::string const& wanted)
{
    std::string const looked = start.seeds == 1
                                   ? fmt::format("seed {} of {}", start.run.seed, start.run.given)
                                   : fmt::format("{} seeds of {}", start.seeds, start.run.given);
    std::vector<std::string_view> const others(start.others.begin(), start.others.end());
    std::string hint = "use `odradek sweep` to find a failing seed";
    if (!others.empty())
        hint = fmt::format("choose one of these with --violation: {}", kafka::quoted_list(others));
    return {ExitCode::inconclusive, "",
            wanted.empty() ? fmt::format("no failure in {}", looked)
                           : fmt::format("no {} in {}", wanted, looked),
            std::move(hint)};
}

// The run as it was, up to its failure or to its end, with nothing left to chance.
Scenario write_out(Beginning const& start, std::optional<ShrinkTarget> const& until)
{
    kafka::Cluster cluster(start.run.scenario, start.run.seed);
    try {
        if (until && until->stops_run)
            cluster.run_until(until->time);
        else
            while (cluster.step()) {
            }
    } catch (sim::EngineFailure const&) {
        // What was done until then is what counts.
    }
    return kafka::shrink::written_out(cluster, start.run.seed);
}

// Steps have names for others to speak of them.
void drop_unused_ids(Scenario& scenario)
{
    std::set<std::string> used;
    for (kafka::Step const& step : scenario.timeline) {
        if (auto const* after = std::get_if<kafka::After>(&step.trigger))
            used.insert(after->step);
        if (auto const* heal = std::get_if<kafka::HealDetails>(&step.action.with))
            used.insert(heal->step);
    }
    for (kafka::Step& step : scenario.timeline)
        if (!used.contains(step.id))
            step.id.clear();
}

// As a person would call it, and say what it shows.
void give_words(Scenario& scenario, ShrinkTarget const& breach, Beginning const& start,
                std::string const& file)
{
    scenario.name = file.empty() ? name_of(scenario, breach)
                                 : scenario_name_from(std::filesystem::path(file).stem().string());
    scenario.description =
        fmt::format("{} Found by {} with seed {}.", story_in_words(scenario, breach),
                    start.run.scenario->name, start.run.seed);
    scenario.tags.clear();
}

// Runs it as anybody will, to its end. What it allows, and does not happen, need not be said.
void run_to_the_end(Scenario& scenario, ShrinkTarget const& breach)
{
    std::vector<kafka::Allow> const allowed = std::exchange(scenario.expect.allow, {});
    RunRequest request;
    request.scenario = std::make_shared<Scenario const>(scenario);
    request.seed = *scenario.run.seed;
    std::atomic<bool> const goes_on{false};
    Watch watch{goes_on};
    std::vector<ShrinkTarget> const all = shrink_targets(run_one(request, watch));
    auto const happens = [&](std::string const& name) {
        return std::any_of(all.begin(), all.end(),
                           [&](ShrinkTarget const& one) { return one.name == name; });
    };
    ENSURE(happens(breach.name), "the reduced scenario still fails when it runs to the end");
    for (kafka::Allow const& one : allowed)
        if (happens(one.violation))
            scenario.expect.allow.push_back(one);
}

// The fix for a property or a bound can be to avoid any of the events that lead to it.
void add_situation(Failing const& smallest, Shrunk& shrunk)
{
    if (!smallest.breach.is_violation() || smallest.breach.kind == kafka::FindingKind::property)
        return;
    std::vector<kafka::shrink::FailedSeed> failures = shrunk.rate->examples;
    failures.push_back({*smallest.scenario.run.seed, smallest.breach.decisive_time()});
    shrunk.after.expect.sometimes =
        kafka::shrink::situation_of(shrunk.after, smallest.spot, failures);
}

}  // namespace

static ExitCode shrink(ShrinkArguments const& arguments)
{
    if (require_real_support(arguments))
        return entry_points.real_shrink(arguments);
    bool const json = is_json(arguments.format);
    unsigned const jobs = read_jobs(arguments.jobs);
    Shrinking::Plan plan{jobs, std::nullopt, arguments.quiet};
    if (!arguments.budget.empty())
        plan.budget_ms =
            (read_time("--time-budget", arguments.budget) - sim::Instant{}).ns / 1'000'000;
    Beginning start = read_beginning(arguments);
    for (std::string const& file : {arguments.output, arguments.doctest})
        if (!file.empty())
            check_output(file);
    catch_interrupts();
    if (start.run.scenario->has_program_workload())
        return shrink_programs(start.run, start.seeds, arguments, plan);
    if (arguments.as_it_was)
        return output_scenario(write_out(start, std::nullopt), arguments.output);
    find_failure(start, arguments, jobs);
    if (interrupted_flag())
        return ExitCode::interrupted;
    if (!start.breach)
        throw nothing_to_shrink(start, arguments.violation);
    hear_early(start);
    Failing failing{write_out(start, start.breach), *start.breach, start.record->result.events,
                    spot_of(*start.breach, *start.record)};
    expect_only(failing.scenario, failing.breach);
    Shrunk shrunk;
    shrunk.before = failing.scenario;
    Shrinking shrinking(std::move(failing), plan);
    Failing const& smallest = shrinking.run();
    shrunk.after = smallest.scenario;
    shrunk.breach = smallest.breach;
    shrunk.rate = shrinking.measure_rate();
    shrunk.runs = shrinking.runs();
    shrunk.stopped_early = shrinking.out_of_time() || interrupted_flag();
    shrunk.file = arguments.output;
    drop_unused_ids(shrunk.after);
    run_to_the_end(shrunk.after, shrunk.breach);
    // After a fix, the file must not pass because a step has lost its effect.
    for (kafka::Step& step : shrunk.after.timeline)
        step.optional = step.optional && shrunk.stopped_early;
    if (shrunk.rate) {
        shrunk.after.run.seeds = shrunk.rate->seeds_needed();
        add_situation(smallest, shrunk);
    }
    give_words(shrunk.after, shrunk.breach, start, shrunk.file);
    if (!shrunk.file.empty())
        shrunk.file = write_output(shrunk.file, kafka::concise_json(shrunk.after));
    if (!arguments.doctest.empty())
        write_output(arguments.doctest, doctest_text(shrunk));
    fmt::print("{}", json ? shrunk_json(shrunk)
                          : shrunk_text(shrunk, Paint{shows_color(arguments.color, stdout)}));
    std::fflush(stdout);
    if (shrinking.out_of_time() && !arguments.quiet)
        fmt::print(
            stderr,
            "odradek: the time budget of {} expired; a larger --time-budget may give a smaller "
            "scenario\n",
            arguments.budget);
    return interrupted_flag() ? ExitCode::interrupted : ExitCode::held;
}

static void shrink_options(Options& options, ShrinkArguments& a)
{
    options.value("RUN", a.files, "FILE|FOLDER",
                  "Failing run: a scenario, a run folder or a quoted `odradek run` command.");
    options.value("--seed", a.seed, "N",
                  "Shrink the run with this seed (default: the scenario's first failing seed).");
    options.variant(a);
    options.set(a);
    options.value("--exhibit", a.exhibit, "NAME",
                  "Enable a known bug (see `odradek museum list`). FILE is then optional.");
    options.value("--violation", a.violation, "NAME",
                  "Preserve this violation if the run has several (default: the first one).");
    options.value("-o,--out,--output", a.output, "FILE",
                  "Write the reduced scenario to this file instead of stdout.");
    options.value("--doctest", a.doctest, "FILE",
                  "Also write a C++ regression test that fails while the violation occurs.");
    options.flag("--as-it-was", a.as_it_was,
                 "Convert the run's random faults to explicit timeline steps, without shrinking.");
    options.time_budget(a.budget,
                        "Stop after this much wall-clock time, such as 60s, and keep the smallest "
                        "scenario so far.");
    options.jobs(a);
    options.real(a, "Shrink a failure of a local Kafka release, such as 4.4.0, by removing steps. "
                    "Needs --virtual-time.");
    add_program_options(options, a.programs, a);
    options.lenient_config(a);
    options.format(a);
    options.quiet(a);
    options.color(a);
}

Subcommand shrink_verb()
{
    return {shrink_options, shrink,
            "Examples:\n"
            "  odradek shrink first-failure -o small.json\n"
            "\n"
            "Exit codes: 0 reduced; 2 the run does not fail; errors as for `run`.\n"};
}

}  // namespace odradek::cli
