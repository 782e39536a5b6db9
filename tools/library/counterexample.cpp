// Searches seeds for a failure of a test, and shrinks it like `odradek shrink`.

#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/analysis/shrink/written_out.h"
#include "tools/cli/runner/shrinking/shrinking.h"
#include "tools/library/library_access.h"
#include "tools/library/simulation_state.h"

namespace odradek {

namespace {

using TestState = LibraryAccess::State;

Run run_test(Test const& test, Simulation& simulation)
{
    Run run = test(simulation);
    TestState& state = LibraryAccess::state(simulation);
    if (!state.is_finished() || state.finish().digest != run.digest ||
        state.finish().verdict != run.verdict)
        throw SimulationError("find_counterexample: the test must return finish() of the "
                              "simulation that it was given, not that of a copy");
    return run;
}

cli::RunRecord record_of(TestState const& state)
{
    cli::RunRecord record;
    record.seed = state.cluster().seed();
    record.result = state.result();
    cli::name_outcome(state.cluster().scenario(), record);
    return record;
}

struct Rerun {
    std::optional<Run> run;  // Empty if the test threw.
    cli::RunRecord record;
    std::string saved;               // The scenario with the test's steps.
    std::set<std::string> violated;  // Even if the test threw.
};

// A smaller scenario can lack a topic, a broker or the time that the test needs. It then does not
// count.
Rerun rerun_test(Test const& test, std::shared_ptr<kafka::Scenario const> const& scenario,
                 std::uint64_t seed, TestState::Mode mode)
{
    Simulation simulation =
        LibraryAccess::simulation(std::make_unique<TestState>(scenario, seed, mode));
    TestState const& state = LibraryAccess::state(simulation);
    Rerun rerun;
    try {
        rerun.run = run_test(test, simulation);
        rerun.record = record_of(state);
        if (mode == TestState::Mode::last_rerun)
            rerun.saved = state.saved_text(state.steps().scenario(state.cluster()));
    } catch (std::exception const&) {
        rerun.record.result.events = state.cluster().events_handled();
    }
    for (kafka::check::Violation const& violation : state.cluster().violations())
        rerun.violated.insert(violation.name);
    return rerun;
}

// The scenario with its own random faults as steps, but without the steps of the test.
kafka::Scenario explicit_scenario(kafka::Scenario const& given, kafka::Cluster const& finished)
{
    std::vector<kafka::Deed> applied = finished.deeds();
    // As notes, they keep the numbers of the request faults, and are not written out.
    for (kafka::Deed& action : applied)
        if (!action.chaos && action.step >= given.timeline.size())
            action.action.verb = kafka::Verb::note;
    return kafka::shrink::written_out(given, applied, finished.request_faults(), finished.seed());
}

// Each candidate runs the test itself, which decides its own steps anew.
Counterexample shrink_failure(Test const& test, kafka::Scenario const& given,
                              TestState const& failed, Run const& original)
{
    Counterexample found{original, original,
                         failed.saved_text(failed.steps().scenario(failed.cluster()))};
    cli::RunRecord const record = record_of(failed);
    std::optional<cli::ShrinkTarget> const target =
        cli::choose_target(cli::shrink_targets(record), "", failed.properties().violated_names());
    if (!target || target->stops_run)
        return found;
    cli::Failing start{explicit_scenario(given, failed.cluster()), *target, record.result.events,
                       cli::spot_of(*target, record)};
    cli::expect_only(start.scenario, start.breach);
    // If the failure needs the test's steps, a smaller scenario must not fail by itself.
    auto const fails_without_steps = [&](auto const& scenario, std::uint64_t seed) {
        return rerun_test(test, scenario, seed, TestState::Mode::control)
            .violated.contains(target->name);
    };
    bool const needs_steps =
        !failed.steps().is_unchanged() &&
        !fails_without_steps(std::make_shared<kafka::Scenario const>(start.scenario),
                             original.seed);
    auto const run_candidate = [&](cli::RunRequest const& request) {
        Rerun rerun = rerun_test(test, request.scenario, request.seed, TestState::Mode::rerun);
        if (needs_steps && rerun.violated.contains(target->name) &&
            fails_without_steps(request.scenario, request.seed))
            rerun.record.result.findings.clear();
        return rerun.record;
    };
    cli::Shrinking shrinking(start, {.quiet = true, .run = run_candidate});
    kafka::Scenario smallest = shrinking.run().scenario;
    smallest.description = fmt::format("Shrunk from seed {} of {}, which violates {}.",
                                       original.seed, original.scenario, start.breach.name);
    Rerun const last = rerun_test(test, std::make_shared<kafka::Scenario const>(smallest),
                                  *smallest.run.seed, TestState::Mode::last_rerun);
    for (cli::ShrinkTarget const& finding : cli::shrink_targets(last.record))
        if (finding.reproduces(start.breach))
            return {original, *last.run, last.saved};
    return found;
}

}  // namespace

void Counterexample::save(std::string const& path) const { write_scenario_file(path, scenario); }

std::string Counterexample::text() const
{
    // The first finding follows the verdict, because a test framework's summary has only one line.
    std::vector<std::string> lines = failure_lines(shrunk);
    if (lines.empty())
        lines.emplace_back("the run does not pass");
    std::string text =
        fmt::format("{}: {}\n  original seed: {}, for the scenario {}\n",
                    shrunk.verdict == Verdict::violated ? "VIOLATED" : "inconclusive",
                    fmt::join(lines, "\n  "), original.seed, original.scenario);
    if (shrunk.digest != original.digest)
        text += fmt::format("  shrunk seed: {}, for the scenario that save() writes; the lines "
                            "above describe that run\n",
                            shrunk.seed);
    return text;
}

std::optional<Counterexample> find_counterexample(Scenario const& scenario, Seeds seeds,
                                                  Test const& test)
{
    if (seeds.last < seeds.first)
        throw SimulationError(fmt::format("find_counterexample: the seeds {} to {} are an empty "
                                          "range",
                                          seeds.first, seeds.last));
    for (std::uint64_t seed = seeds.first;; ++seed) {
        Simulation simulation{scenario, seed};
        TestState const& state = LibraryAccess::state(simulation);
        kafka::Scenario const given = state.cluster().scenario();  // The test can add clients.
        if (Run const run = run_test(test, simulation); !run.held())
            return shrink_failure(test, given, state, run);
        if (seed == seeds.last)
            return std::nullopt;
    }
}

}  // namespace odradek
